#!/bin/sh
# usage: receive SHA256 DESTINATION NAME MODE MODE-IF-NEW
# Downloads a file from the controller, and replaces the destination atomically. An existing file keeps its owner, and
# its mode unless MODE is set.
set -eu
# The sync of uutils flushes every disk and ignores write errors.
if command -v gnusync >/dev/null; then sync() { gnusync "$@"; }; fi
settings=/etc/rolecall
target=$2
case $target in */) [ -d "$target" ] || { echo "$target is not a directory" >&2 && exit 1; } ;; esac
follow_links() {
  links=0
  while [ "$target" != / ] && target=${target%/} && [ -L "$target" ]; do
    # Otherwise a local user could choose the file that root overwrites.
    [ "$(stat -c %u "$target")" = 0 ] || { echo "$target is a link that root does not own" >&2 && exit 1; }
    [ $((links += 1)) -le 20 ] || { echo "$target is a loop of links" >&2 && exit 1; }
    next=$(readlink "$target")
    case $next in /*) target=$next ;; *) target=$(dirname "$target")/$next ;; esac
  done
}
follow_links
[ ! -d "$target" ] || target=${target%/}/$3
follow_links
[ ! -e "$target" ] || [ -f "$target" ] || { echo "$target is not a regular file" >&2 && exit 1; }
[ ! -e "$target" ] || [ "$(stat -c %h "$target")" = 1 ] ||
  { echo "$target has other hard links, which would keep the old content" >&2 && exit 1; }
if [ -f "$settings/proxy.env" ]; then
  while IFS= read -r line || [ -n "$line" ]; do
    case $line in https_proxy=* | no_proxy=*) export "${line?}" ;; esac
  done <"$settings/proxy.env"
fi
[ -d "$(dirname "$target")" ] || { echo "the directory $(dirname "$target") does not exist" >&2 && exit 1; }
part=$(mktemp "$(dirname "$target")/.rolecall-XXXXXX")
trap 'rm -f "$part"' EXIT
trap 'exit 1' TERM
controller=$(sed -n 's/.*"controller": *"\([^"]*\)".*/\1/p' "$settings/agent.json")
# An empty file is not stored on the controller.
matches() { [ "$(sha256sum <"$part")" = "$1  -" ]; }
matches "$1" || curl -fsS --retry 20 --connect-timeout 20 --cacert "$settings/ca.crt" --cert "$settings/agent.crt" \
  --key "$settings/agent.key" -o "$part" "$controller/blobs/$1" || {
  [ $? != 23 ] || echo "cannot write to $(dirname "$target"); is the disk full?" >&2
  exit 1
}
matches "$1" || { echo 'checksum mismatch' >&2 && exit 1; }
if [ -e "$target" ]; then
  chown --reference="$target" "$part"
  # The mode includes any ACL.
  cp --attributes-only --preserve=mode,xattr "$target" "$part"
else
  chmod "$5" "$part"
fi
[ -z "$4" ] || chmod "$4" "$part"
sync "$part"
mv -T "$part" "$target"
