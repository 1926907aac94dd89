#!/bin/sh
# Usage: unpack SOURCE DIR STRIP
# Extracts an archive, given as a local path or a URL, into DIR.
set -eu
source=$1
case "$source" in
  *://*)
    # /tmp may be a small tmpfs.
    part=$(mktemp -p "${TMPDIR:-/var/tmp}")
    trap 'rm -f "$part"' EXIT
    if command -v curl >/dev/null; then curl -fsSL --retry 3 -o "$part" "$source"; else wget -q -O "$part" "$source"; fi
    ;;
  *) part=$source ;;
esac
case "$source" in
  *.zip) unzip -q -o "$part" -d "$2" ;;
  *) tar -xf "$part" -C "$2" --strip-components="$3" ;;
esac
