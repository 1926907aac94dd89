#!/bin/sh
# usage: refresh-initramfs MODULE
# Rebuilds each initramfs that contains MODULE. It has its own copy of /etc/modprobe.d, and loads modules before the
# root file system is mounted.
set -eu
pattern="/$(printf %s "$1" | sed 's/[-_]/[-_]/g')\\.ko"
list=$(command -v lsinitramfs || echo lsinitrd)
for image in /boot/initrd.img-* /boot/initramfs-*.img; do
  version=${image#/boot/init*-}
  version=${version%.img}
  [ -d "/lib/modules/$version" ] || continue
  contents=$("$list" "$image")
  printf '%s\n' "$contents" | grep -q -- "$pattern" || continue
  if command -v update-initramfs >/dev/null; then update-initramfs -u -k "$version"; else dracut --force "$image" "$version"; fi
done
