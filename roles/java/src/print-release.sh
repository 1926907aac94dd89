#!/bin/sh
# usage: print-release archive|package HOME
# Prints, for liveSettings, whether any process still runs an earlier release of the Java in HOME.
set -eu
current=$(readlink -e "$2")
case $1:$current in
  archive:*) set -- -lname "${current%/*}/*" ! -lname "$current/*" ;;
  # On RHEL, the directory's name includes the package's version.
  *-openjdk-[0-9]*) set -- -lname "${current%-openjdk-*}-openjdk-* (deleted)" ;;
  *) set -- -lname "$current/* (deleted)" ;;
esac
# Processes can exit during the search.
stale=$(find /proc/[0-9]*/exe -maxdepth 0 "$@" 2>/dev/null | cut -d/ -f3 | head -n 10 | paste -sd ' ')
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
