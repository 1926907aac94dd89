#!/bin/sh
# usage: may-restore DATA SNAPSHOT QUOTA [COMPARES]
# Checks that the snapshot can be restored to DATA. A host that compares it afterwards unpacks a second copy.
# The others only need its size, and delete it.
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

size=$(stat -c %s "$2")
# etcd preallocates two log files of 64 MB.
needed=$((size + 128000000))
[ -n "${4:-}" ] || rm "$2"
[ "$size" -lt "$3" ] || die "The backup has $size bytes, so etcd would refuse writes with a quota of $3. Raise \`quota\`, and restore again."

# A restore that is resumed with another backup would otherwise keep the data of the first.
[ ! -e "$1/member/snap/db" ] || die "$1 already has data. Stop etcd and move $1/member away on every host, then restore again."
check_location "$1"
for part in "$1/member" "$1/member/wal" "$1/member/snap"; do
  if [ -L "$part" ] || mountpoint -q "$part"; then
    die "$part is a link or a mount point, and a restore would put the data elsewhere. Link or mount that disk at $1 instead."
  fi
done

target=$(nearest_directory "$1")
if [ -n "${4:-}" ]; then
  need_space "${2%/*}" "$needed"
  [ "$(stat -c %d "$target")" != "$(stat -c %d "$2")" ] || needed=$((needed * 2))
fi
need_space "$target" "$needed"
