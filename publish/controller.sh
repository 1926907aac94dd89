#!/bin/sh
# Starts the controller with the bundled Node.
home=$(dirname "$(dirname "$(readlink -f "$0")")")
if ! output=$("$home/lib/node" --version 2>&1); then
  printf 'error: the bundled Node failed to start: %s\n' "$output" >&2
  case $output in
    *libatomic.so.1*) printf '  apt-get install libatomic1\n  or: dnf install libatomic\n' >&2 ;;
  esac
  exit 1
fi
exec "$home/lib/node" "$home/lib/node_modules/@rolecall/controller/bin/controller.js" "$@"
