#!/bin/sh
# Starts the controller with its own Node.
home=$(dirname "$(dirname "$(readlink -f "$0")")")
# lib/node is for the platform that built the package. On any other, npm installs one inside the package or next to it.
for node in "$home"/node_modules/rolecall-node-*/bin/node "${home%/node_modules/*}"/node_modules/rolecall-node-*/bin/node "$home/lib/node"; do
  [ ! -e "$node" ] || break
done
if ! output=$("$node" --version 2>&1); then
  printf 'error: the bundled Node failed to start: %s\n' "$output" >&2
  case $output in
    *libatomic.so.1*) printf '  apt-get install libatomic1\n  or: dnf install libatomic\n' >&2 ;;
    *) printf '  It needs macOS, or Linux with glibc. With npm, install again with access to the registry, and without --omit=optional.\n' >&2 ;;
  esac
  exit 1
fi
exec "$node" "$home/lib/node_modules/@rolecall/controller/bin/controller.js" "$@"
