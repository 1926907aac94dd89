#!/bin/sh
# usage: history SETTINGS DIRECTORY RETENTION_MS
# Fails if a new installation would delete samples that it finds, as on a reinstalled system with the old data disk.
# An existing server's retention is in SETTINGS, and the plan has already compared it.
[ ! -e "$1" ] || exit 0

# Prometheus deletes the blocks that end a retention period before the newest one. Later times in a file are of its parents.
grep -shom 1 '"maxTime": *[0-9]*' "$2"/*/meta.json | sort -t : -k 2n | awk -F : -v retention="$3" '
  NR == 1 { oldest = $2 }
  { span = $2 - oldest }
  END {
    if (span <= retention) exit 0
    printf "the stored samples cover about %d days\n", span / 86400000 + 1 > "/dev/stderr"
    exit 1
  }
'
