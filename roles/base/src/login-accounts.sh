# shellcheck shell=sh disable=SC2154 # logins.sh runs first, and sets the variables.
# Prints the accounts that can log in.
key_files=$(sed -n 's/^authorizedkeysfile //p' "$work/now-all")
with_password=" $(awk -F: '$2 ~ /^[^!*]/ { printf "%s ", $1 }' /etc/shadow 2>/dev/null || true)"
locked=" $(awk -F: '$2 ~ /^!/ { printf "%s:%s ", $1, ($2 ~ /^[!*]*$/ ? "unset" : "locked") }' /etc/shadow 2>/dev/null || true)"
# Rules out most system accounts without starting a process.
may_have_keys() { # HOME
  for file in $key_files; do
    case $file in /* | *%*) return 0 ;; *) [ ! -e "$1/$file" ] || return 0 ;; esac
  done
  return 1
}
# Counts a user's keys. Skips the keys that cloud-init installs for root, which only print "Please login as the user …".
count_keys() { # USER HOME
  printf '%s\n' "$key_files" | tr ' ' '\n' | sed "s|%h|$2|g; s|%u|$1|g" | while read -r file; do
    case $file in /*) ;; *) file=$2/$file ;; esac
    cat "$file" 2>/dev/null || true
  done | grep -vE '(^|,)command="echo .Please login as the user' | grep -cE '^[^#]*(ssh-|ecdsa-|sk-)[^ ]* AAAA' || true
}
files_with_match=$(grep -rliE '^[[:blank:]]*match[[:blank:]]' "$etc/sshd_config" "$etc/sshd_config.d" 2>/dev/null || true)
# List the admins first, in case there are more accounts than can be checked in time.
accounts_left=200
accounts() {
  awk -F: -v "admins= $* " 'index(admins, " " $1 " ")' /etc/passwd
  awk -F: -v "admins= $* " '!index(admins, " " $1 " ")' /etc/passwd
}
accounts "$@" | while IFS=: read -r user _ _ _ _ home shell; do
  if may_have_keys "$home"; then keys=$(count_keys "$user" "$home"); else keys=0; fi
  case $with_password in *" $user "*) password=yes ;; *) password=no ;; esac
  for state in unset locked; do
    case $locked in *" $user:$state "*) password=$state ;; esac
  done
  case " $* " in *" $user "*) ;; *) [ "$keys" != 0 ] || [ "$password" = yes ] || continue ;; esac
  echo "user $user $password $keys ${shell:-/bin/sh} $(id -Gn "$user")"
  [ -z "$files_with_match" ] || print_now_and_after -C "user=$user,host=somewhere,addr=192.0.2.1,laddr=192.0.2.2,lport=22"
  accounts_left=$((accounts_left - 1))
  [ $accounts_left -gt 0 ] || break
done

# Users from a directory service are not in /etc/passwd, so check one placeholder for all of them.
directory=$(sed -n 's/^passwd://p' /etc/nsswitch.conf 2>/dev/null | tr -s '[:blank:]' '\n' | grep -xE 'sss|ldap|winbind|nis|nisplus' | head -n 1 || true)
if [ -n "$directory" ]; then
  echo "user * yes 0 /bin/sh $directory"
  print_now_and_after -C 'user=somebody-of-the-directory,host=somewhere,addr=192.0.2.1,laddr=192.0.2.2,lport=22'
fi
