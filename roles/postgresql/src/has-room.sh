#!/bin/bash
# usage: has-room OLD-DATA NEW-DATA
set -eu -o pipefail
parent=$2
until [ -e "$parent" ]; do parent=$(dirname "$parent"); done
# du fails if a file vanishes while it runs.
needed=$(du -smL "$1" 2>/dev/null | cut -f 1) || true
free=$(df -m --output=avail "$parent" | tail -n 1 | xargs)
if [ "$free" -le "$((${needed:?} * 11 / 10))" ]; then
  echo "The data has $needed MiB, and $parent has $free MiB free." >&2
  exit 1
fi
if [ "$(stat -Lc %d "$1")" != "$(stat -Lc %d "$parent")" ]; then
  echo "$2 is on another disk than $1. [hint: set \`data\` to choose the new directory] [code: data_changes_disk]"
fi
if [ -L "$1/pg_wal" ] || mountpoint -q "$1/pg_wal"; then
  echo "The new cluster keeps its WAL in $2/pg_wal, not in $(realpath "$1/pg_wal"). [hint: move and link it after the upgrade] [code: data_changes_disk]"
fi
