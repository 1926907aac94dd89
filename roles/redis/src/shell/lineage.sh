#!/bin/sh
# Functions that identify a member's data set. Redis's replication id and offset change with restarts and failovers, so
# the data directory has a lineage instead: a random id, and the number of scheduled backups taken of it.
# shellcheck disable=SC2154

# The lineage as of the last scheduled backup.
backed_up=$backup_dir/.lineage

read_lineage() { [ -f "$1" ] && head -c 100 "$1" | grep -m 1 -xE '[0-9a-f-]{36} (0|[1-9][0-9]{0,14})'; }
lineage() {
  read_lineage "$dir/.rolecall-lineage" && return
  write_file "$dir/.rolecall-lineage" "$(cat /proc/sys/kernel/random/uuid) 0"
  read_lineage "$dir/.rolecall-lineage"
}

# An older copy is not advanced for its first backup. It could otherwise draw level, and retention would not notice it.
advance_lineage() {
  current=$(lineage) || exit 1
  last=$(read_lineage "$backed_up")
  if [ "${current% *}" != "${last% *}" ] || [ "${current#* }" -ge "${last#* }" ]; then
    write_file "$dir/.rolecall-lineage" "${current% *} $((${current#* } + 1))"
  fi
}

# A member that copies the data from its own cluster again continues where its backups ended.
resume_lineage() {
  last=$(read_lineage "$backed_up") || return 0
  write_file "$dir/.rolecall-lineage" "$last"
}

# Identifies a cluster by the lowest id of its sentinels. All members know those ids, and a new cluster gets new ones.
cluster_identity() {
  awk '$1 == "sentinel" && ($2 == "myid" || ($2 == "known-sentinel" && $3 == "main" && NF == 6)) { print $NF }' "$sentinel_conf" |
    LC_ALL=C sort | grep -m 1 .
}

forget_lineage() { rm -f "$dir/.rolecall-lineage" "$dir/.restored" "$backed_up"; }
