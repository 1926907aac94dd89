#!/bin/sh
# usage: may-take-over DATA
# Checks that the data of the running etcd.service can be copied to DATA. Read-only.
set -eu
# An adoption that has already started is always resumed.
if [ -e /etc/etcd/taking-over ] || [ -e /etc/etcd/taken-over ]; then exit 0; fi
pid=$(systemctl show --property=MainPID --value etcd)
[ "$pid" != 0 ] || {
  echo "etcd is not running" >&2
  exit 1
}
files=$(readlink "/proc/$pid/fd/"* || :)
from=$(printf '%s\n' "$files" | sed -n 's|/member/snap/db$||p' | head -n 1)
printf '%s\n' "$files" | grep -q "^$from/member/wal/" || {
  echo "its write-ahead log is not in the data directory $from" >&2
  exit 1
}
for dropin in $(systemctl show --property=DropInPaths --value etcd); do
  ! grep -q '^ExecStart=' "$dropin" || {
    echo "$dropin overrides ExecStart: delete that file" >&2
    exit 1
  }
done
[ "$from" != "$1" ] || exit 0
place=$1
while [ ! -d "$place" ]; do place=$(dirname "$place"); done
need=$(du -sk "$from/member" | cut -f 1) free=$(df -Pk "$place" | awk 'NR == 2 { print $4 }')
[ "$free" -gt "$need" ] || {
  echo "not enough disk space for $1: $need KiB needed, $free KiB free" >&2
  exit 1
}
