#!/bin/sh
# Determines the condition of this host's drives. Plans send this part inline, so it depends on no other.
set -u
record=/var/lib/rolecall-guard/minio
start_guard=/usr/local/sbin/rolecall-guard-minio
format=.minio.sys/format.json
tracker=.minio.sys/buckets/.healing.bin
stamp=.rolecall-member

# The tracker is MessagePack, in which the byte 0303 means true. Older releases delete it when they finish.
is_healing() {
  [ -s "$1/$tracker" ] && ! LC_ALL=C grep -qaF "$(printf 'Finished\303')" "$1/$tracker"
}

is_stale() {
  # A record outlives `destroy`. Without its program, it belongs to an earlier installation.
  [ -e "$start_guard" ] && [ -e "$record" ] || return 1
  # MinIO formats a drive that was swapped while it ran. That drive has a tracker, but no stamp yet.
  [ -e "$1/$stamp" ] || [ ! -e "$1/$tracker" ] || return 1
  [ -f "$1/$stamp" ] || return 0
  read -r state id counter <"$record"
  read -r stamp_id stamp_counter <"$1/$stamp"
  # A rejoining member stamps its drives with a new id, which never reaches the record if one of them is read-only.
  [ "$state $stamp_counter" != 'rejoining 1' ] || [ -z "$(find "$1/$stamp" -newer "$record")" ] || return 1
  ! { [ "$stamp_id" = "$id" ] && [ "$stamp_counter" -ge "$counter" ]; }
}

# Prints current, blank, stale, healing or unreadable.
condition_of() {
  if ! error=$(LC_ALL=C cat "$1/$format" 2>&1); then
    case $error in
      *'No such file or directory') echo blank ;;
      *) echo unreadable ;;
    esac
  elif is_stale "$1"; then
    echo stale
  elif is_healing "$1"; then
    echo healing
  else
    echo current
  fi
}

# usage: survey DRIVE...
survey() {
  for surveyed; do
    echo "$(condition_of "$surveyed") $surveyed"
  done
}
