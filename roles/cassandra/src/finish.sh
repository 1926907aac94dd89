#!/bin/sh
# The variables come from node.conf.
# shellcheck disable=SC1091,SC2154
# usage: cassandra-finish TASK    Completes a change of the ring or of a keyspace's replication. Safe to repeat.
#   done    whether this member has nothing left to do
#   run     repairs what is due, then deletes the rows that this member no longer owns
#
# A replacement streams each range from one replica only, which may have missed writes, and a new replica of a keyspace is
# empty. Rows that a member no longer owns get no tombstones, and would return if it owned them again.
set -eu
. /etc/cassandra/node.conf
data=/var/lib/cassandra
# The other members at the last run, one address on each line.
ring=$data/ring
# Left by cassandra-node after a replacement, and by cassandra-copies as lines of KEYSPACE=COPIES.
replaced=$data/repair-all-due repair_due=$data/repair-due cleanup_due=$data/cleanup-due

die() { echo "$*" >&2; exit 1; }
tool() { /usr/local/bin/nodetool "$@"; }
others() {
  rows=$(echo 'SELECT peer, tokens FROM system.peers' | /usr/local/lib/rolecall/cassandra-cql --consistency ONE) ||
    die "Cannot list the members of the ring on $name. Check that Cassandra is running there."
  printf '%s\n' "$rows" | awk -F '\t' '$2 != "" { print $1 }' | sort
}

is_done() {
  for due in "$replaced" "$repair_due" "$cleanup_due"; do [ ! -e "$due" ] || return 1; done
  now=$(others)
  [ -e "$ring" ] && [ "$now" = "$(cat "$ring")" ]
}

await_whole() {
  end=$(($(date +%s) + ${patience:-120}))
  until /usr/local/lib/rolecall/cassandra-node whole 2>/dev/null; do
    [ "$(date +%s)" -lt "$end" ] || die "Repair and cleanup on $name need all members up, with one schema. See nodetool status."
    sleep 1
  done
}
repair() {
  [ -z "$now" ] || tool repair --full "$@" ||
    die "The repair on $name failed, so reads may miss rows. Check that all members are up, then run the command again."
}
has_grown() { [ ! -e "$ring" ] || printf '%s\n' "$now" | grep -qvxFf "$ring"; }

run() {
  await_whole
  now=$(others)
  if [ -e "$replaced" ]; then
    repair
    rm -f "$replaced"
  fi
  if [ -e "$repair_due" ]; then
    # Every member has the same list, so the primary ranges add up to the whole ring.
    keyspaces=$(cut -d = -f 1 "$repair_due" | sort -u)
    for keyspace in $keyspaces; do repair -pr "$keyspace"; done
    rm -f "$repair_due"
  fi
  if [ -n "$now" ] && { [ -e "$cleanup_due" ] || has_grown; }; then
    tool cleanup || die "The cleanup on $name failed, so deleted rows may return later. Check the free disk space, then run the command again."
  fi
  rm -f "$ring.part"
  printf '%s\n' "$now" | dd of="$ring.part" conv=excl,fsync status=none
  mv -fT "$ring.part" "$ring"
  rm -f "$cleanup_due"
}

case "${1:-}" in
  done) is_done ;;
  run) run ;;
  *) die "usage: cassandra-finish TASK, see $0" ;;
esac
