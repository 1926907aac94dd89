#!/bin/sh
# usage:
#   sshd accepts FILE            Checks that FILE is a valid sshd configuration.
#   sshd apply UNIT              Reloads sshd if its full configuration is valid.
#   sshd goes-by TRIES yes|no    Checks the effective MaxAuthTries and PasswordAuthentication.
# Do not put variable names in braces: a systemd timer also runs this script and would expand them.

# With socket activation, /run/sshd does not exist until the first connection.
[ "$1" = goes-by ] || mkdir -m 0755 /run/sshd 2>/dev/null
# goes-by runs as a read-only guard, so it creates the directory in a private /run.
settings() {
  if [ -d /run/sshd ]; then
    /usr/sbin/sshd -T
  else
    unshare --mount sh -c 'mount -n -t tmpfs tmpfs /run && mkdir -m 0755 /run/sshd && exec /usr/sbin/sshd -T'
  fi
}
case $1 in
  accepts) exec /usr/sbin/sshd -t -f "$2" ;;
  apply) /usr/sbin/sshd -t && exec systemctl try-reload-or-restart "$2" ;;
  goes-by)
    found=$(settings) || exit 1
    for line in "maxauthtries $2" "passwordauthentication $3"; do
      echo "$found" | grep -qixF "$line" || {
        echo "sshd is not using the setting $line. Check that /etc/ssh/sshd_config starts by including its drop-in directory."
        exit 1
      }
    done
    ;;
esac
