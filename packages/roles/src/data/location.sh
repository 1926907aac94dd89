#!/bin/sh
# usage: check_location PATH
# Fails if the path leads through a dangling link or an unmounted volume. Data written there is hidden by the next mount.
check_location() (
  path=$1
  while [ "$path" != / ] && [ "$path" != . ]; do
    if [ -L "$path" ] && [ ! -e "$path" ]; then
      echo "$path links to $(readlink "$path"), which is missing. Mount its disk, or create it." >&2
      exit 1
    elif findmnt --fstab --mountpoint "$path" >/dev/null 2>&1 && ! mountpoint -q "$path"; then
      echo "$path is in /etc/fstab, but is not mounted. Mount it, or remove that line." >&2
      exit 1
    fi
    [ ! -L "$path" ] || check_location "$(realpath "$path")" || exit 1
    path=$(dirname "$path")
  done
)
