#!/bin/sh
# shellcheck disable=SC2119,SC2120 # login-accounts.sh follows, and passes arguments to these functions.
# usage: logins SETTINGS ADMIN…
# Prints who can log in over SSH and where sshd listens, both now and with SETTINGS as this role's config file. Changes
# nothing.
set -eu
etc=/etc/ssh
own=$etc/sshd_config.d/00-rolecall.conf
settings=$1
shift
if [ ! -x /usr/sbin/sshd ] || [ ! -e $etc/sshd_config ]; then
  echo 'absent'
  exit 0
fi
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
printf '%s\n' "$settings" >"$work/own"

# Build the config that sshd would read with the role's file installed.
while IFS= read -r line || [ -n "$line" ]; do
  case $line in
    [Ii]nclude[[:blank:]]*)
      set -f
      for pattern in ${line#???????}; do
        set +f
        case $pattern in /*) ;; *) pattern=$etc/$pattern ;; esac
        # shellcheck disable=SC2254 # it is a pattern
        case $own in $pattern) files="$pattern $own" ;; *) files=$pattern ;; esac
        for file in $files; do [ "$file" != "$own" ] && [ ! -e "$file" ] || echo "$file"; done | sort -u
      done >"$work/files"
      sed "s|^$own\$|$work/own|; s|^|Include |" "$work/files"
      ;;
    *) printf '%s\n' "$line" ;;
  esac
done <$etc/sshd_config >"$work/after"

# Older sshd versions lack -G. The fallback -T also needs the host keys and sshd's runtime directory.
/usr/sbin/sshd -G >/dev/null 2>&1 && dump_option=-G || dump_option=-T
# OpenSSH 10.4 prints the names in mixed case.
effective_settings() {
  /usr/sbin/sshd "$dump_option" "$@" | sed 's/^[^ ]*/\L&/' | grep -E "^(port|listenaddress|usepam|allowtcpforwarding|permitrootlogin|maxauthtries|authenticationmethods|authorizedkeys(file|command)|trustedusercakeys|(pubkey|password|kbdinteractive)authentication|(allow|deny)(users|groups)) "
}
# The first call prints all settings. Later calls print only those that differ for one account.
print_now_and_after() {
  for when in now after; do
    [ $when = now ] && file=$etc/sshd_config || file=$work/after
    effective_settings -f "$file" "$@" >"$work/shown" 2>"$work/why" || {
      echo "refused $when $(head -n 1 "$work/why")"
      continue
    }
    touch "$work/$when-all"
    awk -v "when=$when" '
      FILENAME ~ /-all$/ { all[$1] = all[$1] $0; next }
      { own[$1] = own[$1] $0; lines[$1] = lines[$1] when " " $0 "\n" }
      END { for (name in own) if (own[name] != all[name]) printf "%s", lines[name] }' "$work/$when-all" "$work/shown"
    [ -s "$work/$when-all" ] || cp "$work/shown" "$work/$when-all"
  done
}
print_now_and_after
[ -r /etc/shadow ] || echo 'unread'
[ -s "$work/now-all" ] && [ -s "$work/after-all" ] || exit 0
# The role's file remembers the files whose ports it has replaced.
sed -n 's/^Port /own-port /p; s/^# Replaces the port in /port-in /p' $own 2>/dev/null || true
grep -lsiE '^\s*Port\b' $etc/sshd_config $etc/sshd_config.d/*.conf | grep -vxF $own | sed 's/^/port-in /'
grep -hsiE '^\s*ListenAddress\s+(\[.*\]|[^:]+):[0-9]' $etc/sshd_config $etc/sshd_config.d/*.conf | awk '{ print "fixed " $2 }'
# With socket activation, sshd's own ports are ignored. Later drop-ins add to earlier ones, and an empty value resets
# the list.
if [ -e /etc/systemd/system/sockets.target.wants/ssh.socket ]; then
  for unit in /etc/systemd/system/ssh.socket /usr/lib/systemd/system/ssh.socket; do [ ! -f $unit ] || break; done
  for file in /usr/lib/systemd/system /run/systemd/generator /run/systemd/system /etc/systemd/system; do
    find $file/ssh.socket.d -name '*.conf' -printf '%f %p\n' 2>/dev/null || true
  done | sort | cut -d ' ' -f 2- | xargs cat "$unit" | awk -F= '
    $1 == "ListenStream" && $2 == "" { count = 0; next }
    $1 == "ListenStream" { at[count++] = $2 }
    END { for (i = 0; i < count; i++) print "socket " at[i] }'
fi
