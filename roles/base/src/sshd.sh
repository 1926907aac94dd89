#!/bin/sh
# usage: sshd accepts FILE             Whether the ssh server could go by that configuration.
#        sshd apply                    Has it read its configuration anew, where all of that holds together.
#        sshd goes-by TRIES yes|no     Whether it allows so many tries, and passwords or not.
# A timer of systemd runs this as well, and would fill in names that stand in braces: there are none.

# A socket of systemd may start sshd only when somebody comes: then its folder is not there yet.
[ "$1" = goes-by ] || mkdir -m 0755 /run/sshd 2>/dev/null
# goes-by is a guard and cannot write, so it creates the folder in a /run of its own.
settings() {
  if [ -d /run/sshd ]; then
    /usr/sbin/sshd -T
  else
    unshare --mount sh -c 'mount -n -t tmpfs tmpfs /run && mkdir -m 0755 /run/sshd && exec /usr/sbin/sshd -T'
  fi
}
case $1 in
  accepts) exec /usr/sbin/sshd -t -f "$2" ;;
  apply) /usr/sbin/sshd -t && exec systemctl try-reload-or-restart ssh ;;
  goes-by)
    found=$(settings) || exit 1
    for line in "maxauthtries $2" "passwordauthentication $3"; do
      echo "$found" | grep -qxF "$line" || { echo "sshd does not go by $line: does /etc/ssh/sshd_config include its folder first?"; exit 1; }
    done
    ;;
esac
