#!/bin/sh
# usage: may-restore DATA [BACKUP]
# Checks that DATA is in its place, and has room for the backup.
set -eu
die() {
  echo "$*" >&2
  exit 1
}
# Data that is restored under a missing volume disappears when the volume is mounted again.
check_location() {
  path=$1
  while [ "$path" != / ]; do
    [ ! -L "$path" ] || [ -e "$path" ] || die "$path links to $(readlink "$path"), which is missing. Mount its disk, or create it."
    if findmnt --fstab --mountpoint "$path" >/dev/null 2>&1 && ! mountpoint -q "$path"; then
      die "$path is in /etc/fstab, but is not mounted. Mount it, or remove that line."
    fi
    [ ! -L "$path" ] || (check_location "$(realpath "$path")")
    path=$(dirname "$path")
  done
}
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
