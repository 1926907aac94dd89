#!/bin/sh
# Reports an existing installation of Debian's Redis as NAME=VALUE lines. Read-only.
# usage: look [joining]
# With `joining`, prints nothing on a host that is already a member.
[ "${1:-}" != joining ] || [ ! -s /etc/redis/users.acl ] || exit 0
[ "${1:-}" != joining ] || echo joining=yes
conf=/etc/redis/redis.conf
said() { sed -n "s/^[[:blank:]]*$1[[:blank:]][[:blank:]]*//Ip" "$conf" 2>/dev/null | tail -n 1 | tr -d "\"'\\r" | sed 's/[[:blank:]]*$//'; }
# Prints nothing for a damaged dump, which may hold keys.
keys() { checked=$(redis-check-rdb "$1") && printf '%s\n' "$checked" | sed -n 's/^\[info\] \([0-9]*\) keys read.*/\1/p'; }

# List the processes of Debian's service from /proc, because some hosts do not let this user query systemctl.
echo "processes=$(grep -ls '/redis-server\.service$' /proc/[0-9]*/cgroup | cut -d/ -f3 | paste -sd' ')"
echo "follows=$(said replicaof | cut -d' ' -f1)"
# Detect data left by a former member. Its configuration has our marker or is missing, which never happens with Debian's
# package.
if [ ! -e "$conf" ] || grep -qs '^# Some keys of this file belong to Rolecall' "$conf"; then echo "left=yes"; fi
echo "users=$(cat "$conf" "$(said aclfile)" 2>/dev/null | awk 'tolower($1) == "user" && $2 != "default" { printf "%s ", $2 }')"

dir=$(said dir)
dump=$(said dbfilename)
folder=$(said appenddirname)
cd "${dir:-/var/lib/redis}" 2>/dev/null || exit 0
# Print the modification time of the newest file that contains a key. Redis also writes files without keys.
find -H "${dump:-dump.rdb}" "${folder:-appendonlydir}" appendonly.aof -type f -size +0 ! -name '*.manifest' -printf '%s %T@ %p\n' 2>/dev/null |
  while read -r size when file; do
    case "$file" in
      "${dump:-dump.rdb}" | *.rdb) [ "$size" -ge 1024 ] || [ "$(keys "$file")" != 0 ] || continue ;;
    esac
    echo "data=${when%.*}"
  done | sort | tail -n 1
