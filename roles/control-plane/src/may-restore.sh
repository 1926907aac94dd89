#!/bin/sh
# usage: may-restore DATA [BACKUP]
# Checks that DATA is in its place, and has room for the backup.
set -eu
nearest_directory() {
  path=$1
  while [ ! -d "$path" ]; do
    path=$(dirname "$path")
  done
  echo "$path/"
}
need_space() {
  free=$(df --output=avail -B 1 "$1" | tail -n 1)
  [ "$free" -gt "$2" ] || die "Not enough disk space in $1: $free bytes free, $2 needed. Free some, and restore again."
}

check_location "$1"
[ -n "${2:-}" ] || exit 0
# The snapshot is extracted next to the backup first.
size=$(stat -c %s "$2")
need_space "${2%/*}" "$size"
target=$(nearest_directory "$1")
[ "$(stat -c %d "$target")" != "$(stat -c %d "$2")" ] || size=$((size * 2))
# etcd preallocates two log files of 64 MB.
need_space "$target" "$((size + 128000000))"
