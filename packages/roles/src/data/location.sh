#!/bin/sh
# Prints the mount points of the enabled mount units, such as those that `mount` writes.
unit_volumes() {
  # With nullglob and no such unit, cat would wait for standard input.
  cat /dev/null /etc/systemd/system/*.wants/*.mount /etc/systemd/system/*.requires/*.mount 2>/dev/null | sed -n 's/%%/%/g; s/^Where=//p' || true
}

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
    elif unit_volumes | grep -xF -- "$path" >/dev/null && ! mountpoint -q "$path"; then
      volume_unit=$(systemd-escape --path --suffix=mount "$path")
      printf '%s\n' "$path is not mounted. To mount it, run \"systemctl start '$volume_unit'\" on the host. If it is no longer needed, disable that unit, and remove any \`mount\` for it from the site." >&2
      exit 1
    fi
    [ ! -L "$path" ] || check_location "$(realpath "$path")" || exit 1
    path=$(dirname "$path")
  done
)
