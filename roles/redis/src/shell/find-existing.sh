#!/bin/sh
# Reports an existing installation of the distribution's package as NAME=VALUE lines. Read-only.
# usage: find-existing [joining]
# With `joining`, prints nothing on a host that is already a member.
# shellcheck disable=SC2154
[ "${1:-}" != joining ] || [ ! -s "/etc/$engine/users.acl" ] || exit 0
[ "${1:-}" != joining ] || echo joining=yes
conf=/etc/$engine/$engine.conf
configured() { sed -n "s/^[[:blank:]]*$1[[:blank:]][[:blank:]]*//Ip" "$conf" 2>/dev/null | tail -n 1 | tr -d "\"'\\r" | sed 's/[[:blank:]]*$//'; }
# Prints nothing for a damaged dump, which may hold keys.
count_keys_in_dump() { checked=$("$engine-check-rdb" "$1") && printf '%s\n' "$checked" | sed -n 's/^\[info\] \([0-9]*\) keys read.*/\1/p'; }

# List the processes of its service from /proc, because some hosts do not let this user query systemctl.
echo "processes=$(grep -ls "/$server_package\.service\$" /proc/[0-9]*/cgroup | cut -d/ -f3 | paste -sd' ')"
echo "follows=$(configured replicaof | cut -d' ' -f1)"
# Detect data left by a former member. Its configuration has our marker or is missing, which never happens with Debian's
# package.
if [ ! -e "$conf" ] || grep -qs '^# Some keys of this file belong to Rolecall' "$conf"; then echo "left=yes"; fi
echo "users=$(cat "$conf" "$(configured aclfile)" 2>/dev/null | awk 'tolower($1) == "user" && $2 != "default" { printf "%s ", $2 }')"

dir=$(configured dir)
dump=$(configured dbfilename)
aof_dir=$(configured appenddirname)
cd "${dir:-/var/lib/$engine}" 2>/dev/null || exit 0
# Print the modification time of the newest file that contains a key. Redis also writes files without keys.
find -H "${dump:-dump.rdb}" "${aof_dir:-appendonlydir}" appendonly.aof -type f -size +0 ! -name '*.manifest' -printf '%s %T@ %p\n' 2>/dev/null |
  while read -r size modified file; do
    case "$file" in
      "${dump:-dump.rdb}" | *.rdb) [ "$size" -ge 1024 ] || [ "$(count_keys_in_dump "$file")" != 0 ] || continue ;;
    esac
    echo "data=${modified%.*}"
  done | sort | tail -n 1
