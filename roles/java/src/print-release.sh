#!/bin/sh
# usage: print-release DIRECTORY
# Prints, for liveSettings, whether any process still runs Java from another release in DIRECTORY than the current one.
set -eu
current=$(readlink -e "$1/current")
# Processes can exit during the search.
stale=$(find /proc/[0-9]*/exe -maxdepth 0 -lname "${current%/*}/*" ! -lname "$current/*" 2>/dev/null |
  cut -d/ -f3 | head -n 10 | paste -sd ' ')
if [ -z "$stale" ]; then
  grep -lsx java /proc/[0-9]*/comm | while read -r file; do
    if LC_ALL=C readlink -v "${file%/*}/exe" 2>&1 | grep -q 'Permission denied'; then
      echo "cannot read ${file%/*}/exe" >&2
      exit 1
    fi
  done
  printf 'release\tcurrent\n'
else
  printf 'release\tanother\ta restart of these processes: %s\n' "$stale"
fi
