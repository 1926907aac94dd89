#!/bin/sh
# The variables come from node.conf.
# shellcheck disable=SC1091,SC2154
# usage: cassandra-finish TASK    Completes a change of the ring or of a keyspace's replication. Safe to repeat.
#   done [KEYSPACE…]    whether this member has nothing left to do
#   run     repairs what is due, then deletes the rows that this member no longer owns
#
# A replacement streams each range from one replica only, which may have missed writes, and a new replica of a keyspace is
# empty. Rows that a member no longer owns get no tombstones, and would return if it owned them again.
set -eu
. /etc/cassandra/node.conf
data=/var/lib/cassandra
# Addresses of the other members at the last run, one per line.
ring=$data/ring
# Keyspaces and their replication at the last run.
replication=$data/replication
# Markers written by cassandra-node after a replacement, and by cassandra-copies as lines of KEYSPACE=COPIES.
replaced=$data/repair-all-due repair_due=$data/repair-due cleanup_due=$data/cleanup-due

nodetool() { /usr/local/bin/nodetool "$@"; }
others() {
  rows=$(echo 'SELECT peer, tokens FROM system.peers' | /usr/local/lib/rolecall/cassandra-cql --consistency ONE) ||
    die "Cannot list the members of the ring on $name. Check that Cassandra is running there."
  printf '%s\n' "$rows" | awk -F '\t' '$2 != "" { print $1 }' | sort
}
keyspaces() {
  echo 'SELECT keyspace_name, replication FROM system_schema.keyspaces' | /usr/local/lib/rolecall/cassandra-cql --consistency ONE ||
    die "Cannot list the keyspaces on $name. Check that Cassandra is running there."
}
# Lists keyspaces whose replication was changed without this member, for example by an apply with --limit.
altered() {
  [ -e "$replication" ] || return 0
  printf '%s\n' "$schema" | awk -F '\t' 'NR == FNR { was[$1] = $2; next }
    $1 in was && was[$1] != $2 && $1 != "system_traces" && $1 != "system_distributed" { print $1 }' "$replication" -
}
# The data directory belongs to the cassandra user, so root must not write to an existing path, which could be a
# symlink.
save() {
  rm -f "$1.part"
  printf '%s\n' "$2" | dd of="$1.part" conv=excl,fsync status=none
  mv -fT "$1.part" "$1"
}

is_done() {
  for due in "$replaced" "$repair_due" "$cleanup_due"; do [ ! -e "$due" ] || return 1; done
  now=$(others)
  schema=$(keyspaces)
  # A keyspace of the site must be recorded before its replication changes.
  for keyspace; do grep -qs "^$keyspace	" "$replication" || return 1; done
  [ -e "$ring" ] && [ "$now" = "$(cat "$ring")" ] && [ -z "$(altered)" ]
}

await_healthy() {
  end=$(($(date +%s) + ${wait_seconds:-120}))
  until /usr/local/lib/rolecall/cassandra-node whole 2>/dev/null; do
    [ "$(date +%s)" -lt "$end" ] || die "Repair and cleanup on $name need all members up, with one schema. See nodetool status."
    sleep 1
  done
}
repair() {
  [ -z "$now" ] || nodetool repair --full "$@" ||
    die "The repair on $name failed, so reads may miss rows. Check that all members are up, then run the command again."
}
has_grown() { [ ! -e "$ring" ] || printf '%s\n' "$now" | grep -qvxFf "$ring"; }

run() {
  /usr/local/lib/rolecall/cassandra-major unmixed
  await_healthy
  now=$(others)
  schema=$(keyspaces)
  if [ -e "$replaced" ]; then
    repair
    rm -f "$replaced"
  fi
  # Every member repairs the same keyspaces, so the primary ranges add up to the whole ring.
  for keyspace in $({
    altered
    [ ! -e "$repair_due" ] || cut -d = -f 1 "$repair_due"
  } | sort -u); do repair -pr "$keyspace"; done
  save "$replication" "$schema"
  rm -f "$repair_due"
  if [ -n "$now" ] && { [ -e "$cleanup_due" ] || has_grown; }; then
    nodetool cleanup || die "The cleanup on $name failed, so deleted rows may return later. Check the free disk space, then run the command again."
  fi
  save "$ring" "$now"
  rm -f "$cleanup_due"
}

case "${1:-}" in
  done) shift && is_done "$@" ;;
  run) run ;;
  *) die "usage: cassandra-finish TASK, see $0" ;;
esac
