#!/bin/sh
# usage: refresh-initramfs MODULE
# Rebuilds each initramfs that contains MODULE. It has its own copy of /etc/modprobe.d, and loads modules before the
# root file system is mounted. Older versions of dracut delete their output on failure, so it writes to a new file.
set -eu
pattern="/$(printf %s "$1" | sed 's/[-_]/[-_]/g')\\.ko"
list=$(command -v lsinitramfs || echo lsinitrd)
for image in /boot/initrd.img-* /boot/initramfs-*.img; do
  version=${image#/boot/init*-}
  version=${version%.img}
  [ -d "/lib/modules/$version" ] || continue
  contents=$("$list" "$image")
  printf '%s\n' "$contents" | grep -q -- "$pattern" || continue
  if command -v update-initramfs >/dev/null; then
    update-initramfs -u -k "$version"
    continue
  fi
  trap 'rm -f "$image.new"' EXIT
  dracut --force "$image.new" "$version"
  "$(command -v gnusync || echo sync)" "$image.new"
  mv "$image.new" "$image"
done
