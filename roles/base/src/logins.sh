#!/bin/sh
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
/usr/sbin/sshd -G >/dev/null 2>&1 && shows=-G || shows=-T
# OpenSSH 10.4 prints the names in mixed case.
show() {
  /usr/sbin/sshd "$shows" "$@" | sed 's/^[^ ]*/\L&/' | grep -E "^(port|listenaddress|allowtcpforwarding|permitrootlogin|maxauthtries|authenticationmethods|authorizedkeys(file|command)|trustedusercakeys|(pubkey|password|kbdinteractive)authentication|(allow|deny)(users|groups)) "
}
# The first call prints all settings. Later calls print only those that differ for one account.
both() {
  for when in now after; do
    [ $when = now ] && file=$etc/sshd_config || file=$work/after
    show -f "$file" "$@" >"$work/shown" 2>"$work/why" || { echo "refused $when $(head -n 1 "$work/why")"; continue; }
    touch "$work/$when-all"
    awk -v "when=$when" '
      FILENAME ~ /-all$/ { all[$1] = all[$1] $0; next }
      { own[$1] = own[$1] $0; lines[$1] = lines[$1] when " " $0 "\n" }
      END { for (name in own) if (own[name] != all[name]) printf "%s", lines[name] }' "$work/$when-all" "$work/shown"
    [ -s "$work/$when-all" ] || cp "$work/shown" "$work/$when-all"
  done
}
both
[ -r /etc/shadow ] || echo 'unread'
[ -s "$work/now-all" ] && [ -s "$work/after-all" ] || exit 0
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

key_files=$(sed -n 's/^authorizedkeysfile //p' "$work/now-all")
with_password=" $(awk -F: '$2 ~ /^[^!*]/ { printf "%s ", $1 }' /etc/shadow 2>/dev/null || true)"
# Rules out most system accounts without starting a process.
may_have_keys() { # HOME
  for file in $key_files; do
    case $file in /* | *%*) return 0 ;; *) [ ! -e "$1/$file" ] || return 0 ;; esac
  done
  return 1
}
# Counts a user's keys. Skips the keys that cloud-init installs for root, which only print "Please login as the user …".
keys_of() { # USER HOME
  printf '%s\n' "$key_files" | tr ' ' '\n' | sed "s|%h|$2|g; s|%u|$1|g" | while read -r file; do
    case $file in /*) ;; *) file=$2/$file ;; esac
    cat "$file" 2>/dev/null || true
  done | grep -vE '(^|,)command="echo .Please login as the user' | grep -cE '^[^#]*(ssh-|ecdsa-|sk-)[^ ]* AAAA' || true
}
by_case=$(grep -rliE '^[[:blank:]]*match[[:blank:]]' $etc/sshd_config $etc/sshd_config.d 2>/dev/null || true)
# List the admins first, in case there are more accounts than can be checked in time.
most=200
accounts() {
  awk -F: -v "admins= $* " 'index(admins, " " $1 " ")' /etc/passwd
  awk -F: -v "admins= $* " '!index(admins, " " $1 " ")' /etc/passwd
}
accounts "$@" | while IFS=: read -r user _ _ _ _ home shell; do
  if may_have_keys "$home"; then keys=$(keys_of "$user" "$home"); else keys=0; fi
  case $with_password in *" $user "*) password=yes ;; *) password=no ;; esac
  case " $* " in *" $user "*) ;; *) [ "$keys" != 0 ] || [ "$password" = yes ] || continue ;; esac
  echo "user $user $password $keys ${shell:-/bin/sh} $(id -Gn "$user")"
  [ -z "$by_case" ] || both -C "user=$user,host=somewhere,addr=192.0.2.1,laddr=192.0.2.2,lport=22"
  most=$((most - 1))
  [ $most -gt 0 ] || break
done

# Users from a directory service are not in /etc/passwd, so check one placeholder for all of them.
directory=$(sed -n 's/^passwd://p' /etc/nsswitch.conf 2>/dev/null | tr -s '[:blank:]' '\n' | grep -xE 'sss|ldap|winbind|nis|nisplus' | head -n 1 || true)
if [ -n "$directory" ]; then
  echo "user * yes 0 /bin/sh $directory"
  both -C 'user=somebody-of-the-directory,host=somewhere,addr=192.0.2.1,laddr=192.0.2.2,lport=22'
fi
