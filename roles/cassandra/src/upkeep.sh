#!/bin/sh
# The variables come from node.conf.
# shellcheck disable=SC1091,SC2154
# usage: cassandra-upkeep TASK
# Scheduled maintenance. Every task is idempotent.
#   repair         repairs this member's primary ranges
#   repair-again   repairs only if the last successful repair is too old to wait another week
#   snapshot       takes a snapshot; rolecall-copies-cassandra then deletes the oldest ones
set -eu
. /etc/cassandra/node.conf
snapshots=/var/backups/cassandra
data_program=/usr/local/sbin/rolecall-data-cassandra

nodetool() { /usr/local/bin/nodetool "$@"; }
cql() { /usr/local/lib/rolecall/cassandra-cql; }
graces() { /usr/local/lib/rolecall/cassandra-graces "$@"; }

repair() {
  seen=$(nodetool status) || die "Cannot determine which members are up: nodetool is not responding."
  count=$(printf '%s\n' "$seen" | grep -c '^[UD?][NLJM] ') || die "nodetool status lists no members"
  [ "$count" -eq 1 ] || /usr/local/lib/rolecall/cassandra-major unmixed || return 1
  [ "$count" -eq 1 ] || nodetool repair -pr --full || return 1
  graces repaired
  # Clear earlier failures, so that plans stop warning about them.
  systemctl reset-failed cassandra-repair cassandra-repair-again 2>/dev/null || :
}
repair_again() {
  graces note
  limit=$(graces limit) since=$(graces since)
  [ "$since" -gt $((limit * 3 / 4)) ] || return 0
  repair || die "No repair has succeeded for $((since / 86400)) days, and deleted rows may reappear after $((limit / 86400)) days." \
    "Check that all members are up, then run systemctl start cassandra-repair"
}

delete_failed() {
  failed=$(find "$snapshots/" -maxdepth 1 -name 'rolecall-*.part' -printf '%f\n')
  for old in $failed; do
    nodetool clearsnapshot -t "${old%.part}"
    rm -rf "${snapshots:?}/$old" "$snapshots/.manifests/${old%.part}"
  done
}
describe_snapshot() {
  "$data_program" describe || return
  for top in $(echo "$data_dirs" | tr ',' ' '); do
    find "$top/" -ignore_readdir_race -path "*/snapshots/$tag/*" -type f -printf '%s\n'
  done | awk '{ bytes += $1 } END { printf "note bytes %.0f\n", bytes }'
}

snapshot() {
  /usr/local/sbin/rolecall-guard-cassandra intact
  umask 077
  tag=rolecall-$(date -u +%Y%m%dT%H%M%SZ)
  mkdir -p "$snapshots/$tag.part" "$snapshots/.manifests"
  nodetool info --tokens >"$snapshots/$tag.part/info"
  nodetool snapshot -t "$tag"
  # The snapshot has flushed the memtables, whose partitions would be counted twice.
  describe_snapshot >"$snapshots/.manifests/$tag" || rm "$snapshots/.manifests/$tag"
  # Without its schema the snapshot is still worth keeping, and old ones must still be deleted.
  status=0
  case ",$lacks," in
    *,describe,*) /usr/local/lib/rolecall/cassandra-describe "$tag" >"$snapshots/$tag.part/schema" ;;
    *) echo 'DESCRIBE SCHEMA' | cql >"$snapshots/$tag.part/schema" ;;
  esac || status=1
  sed -i 's/\x00/\n/g' "$snapshots/$tag.part/schema"
  graces note
  sync
  mv "$snapshots/$tag.part" "$snapshots/$tag"
  [ -e "$snapshots/.manifests/$tag" ] || die "The snapshot $tag was taken, but could not be counted, so no older one was deleted."
  delete_failed
  /usr/local/sbin/rolecall-copies-cassandra rotate || die 'The snapshot was taken, but old ones were not deleted. If an apply is unfinished, run it again.'
  [ "$status" = 0 ] || die "The snapshot $tag was taken, but its schema could not be saved."
}

case "${1:-}" in
  repair) repair ;;
  repair-again) repair_again ;;
  snapshot) snapshot ;;
  *) die "usage: cassandra-upkeep TASK, see $0" ;;
esac
