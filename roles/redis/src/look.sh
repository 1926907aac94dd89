#!/bin/sh
# What a host has of Debian's Redis before the role came, as lines NAME=VALUE. It asks, and changes nothing.
# usage: look [joining]    With that word nothing is said of a host that is a member.
[ "${1:-}" != joining ] || [ ! -s /etc/redis/users.acl ] || exit 0
[ "${1:-}" != joining ] || echo joining=yes
conf=/etc/redis/redis.conf
said() { sed -n "s/^[[:blank:]]*$1[[:blank:]][[:blank:]]*//Ip" "$conf" 2>/dev/null | tail -n 1 | tr -d "\"'\\r" | sed 's/[[:blank:]]*$//'; }
# Prints nothing for a damaged dump, which may hold keys.
keys() { checked=$(redis-check-rdb "$1") && printf '%s\n' "$checked" | sed -n 's/^\[info\] \([0-9]*\) keys read.*/\1/p'; }

# The processes of Debian's service; none where it does not run. Not every host lets systemctl be asked by whom this runs as.
echo "processes=$(grep -ls '/redis-server\.service$' /proc/[0-9]*/cgroup | cut -d/ -f3 | paste -sd' ')"
echo "follows=$(said replicaof | cut -d' ' -f1)"
# What a member left behind is the data of its cluster. Its configuration says whose it was, or is gone, which Debian's package never does.
if [ ! -e "$conf" ] || grep -qs '^# Some keys of this file belong to Rolecall' "$conf"; then echo "left=yes"; fi
echo "users=$(cat "$conf" "$(said aclfile)" 2>/dev/null | awk 'tolower($1) == "user" && $2 != "default" { printf "%s ", $2 }')"

dir=$(said dir)
dump=$(said dbfilename)
folder=$(said appenddirname)
cd "${dir:-/var/lib/redis}" 2>/dev/null || exit 0
# When the newest file with a key in it was written. Redis writes files without keys too.
find "${dump:-dump.rdb}" "${folder:-appendonlydir}" appendonly.aof -type f -size +0 ! -name '*.manifest' -printf '%s %T@ %p\n' 2>/dev/null |
  while read -r size when file; do
    case "$file" in
      "${dump:-dump.rdb}" | *.rdb) [ "$size" -ge 1024 ] || [ "$(keys "$file")" != 0 ] || continue ;;
    esac
    echo "data=${when%.*}"
  done | sort | tail -n 1
