#!/bin/sh
# usage: password-accepted FILE ACL-FILE
# Fails if the member does not accept the first password in FILE yet. A member that restarted with only that password
# could not reach the others. password-characters.sh describes FILE.
[ ! -s "$2" ] || awk '
NR == 1 { name = $1; password = ">" $3 }
NR > FNR && $1 == "user" && $2 == "default" { for (i = 3; i <= NF; i++) if ($i == password) is_accepted = 1 }
END {
  if (!is_accepted) printf "the members do not accept the value of %s. If you have replaced it, run \"controller secrets revert %s\" and apply. Then change it with \"controller secrets rotate %s\", or with `alsoAccept`\n", name, name, name > "/dev/stderr"
  exit !is_accepted
}' "$1" "$2"
