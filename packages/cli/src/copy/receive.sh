#!/bin/sh
# usage: receive SHA256 DESTINATION NAME MODE
# Downloads a file from the controller, and replaces the destination atomically. An existing file keeps its owner, and
# its mode unless MODE is set.
set -eu
settings=/etc/rolecall
target=$2
case $target in */) [ -d "$target" ] || { echo "$target is not a directory" >&2 && exit 1; } ;; esac
[ ! -d "$target" ] || target=${target%/}/$3
[ ! -L "$target" ] || target=$(readlink -f "$target")
[ ! -e "$target" ] || [ -f "$target" ] || { echo "$target is not a regular file" >&2 && exit 1; }
if [ -f "$settings/proxy.env" ]; then
  while IFS= read -r line || [ -n "$line" ]; do
    case $line in https_proxy=* | no_proxy=*) export "${line?}" ;; esac
  done <"$settings/proxy.env"
fi
part=$(mktemp "$(dirname "$target")/.rolecall-XXXXXX")
trap 'rm -f "$part"' EXIT
trap 'exit 1' TERM
controller=$(sed -n 's/.*"controller": *"\([^"]*\)".*/\1/p' "$settings/agent.json")
# An empty file is not stored on the controller.
matches() { [ "$(sha256sum <"$part")" = "$1  -" ]; }
matches "$1" || curl -fsS --retry 20 --connect-timeout 20 --cacert "$settings/ca.crt" --cert "$settings/agent.crt" \
  --key "$settings/agent.key" -o "$part" "$controller/blobs/$1"
matches "$1" || { echo 'checksum mismatch' >&2 && exit 1; }
if [ -e "$target" ]; then
  chown --reference="$target" "$part"
  # Copies the mode and any ACL.
  cp --attributes-only --preserve=mode "$target" "$part"
else
  chmod 644 "$part"
fi
[ -z "$4" ] || chmod "$4" "$part"
sync "$part"
mv -T "$part" "$target"
