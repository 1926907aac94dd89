#!/bin/sh
# The variables come from node.conf.
# shellcheck disable=SC1091,SC2154
# usage: cassandra-major TASK
# Parts of an upgrade to another release series. Every task is idempotent.
#   unmixed            fails if the members run different series, between which Cassandra cannot stream
#   has-mode MODE…     checks that the member is serving with one of these values of storage_compatibility_mode
#   set-mode MODE      restarts the member with this mode, if all others are up
#   record-mode MODE   sets the mode for the next start
set -eu
. /etc/cassandra/node.conf
data=/var/lib/cassandra

cql() { /usr/local/lib/rolecall/cassandra-cql "$@"; }
member_task() { /usr/local/lib/rolecall/cassandra-node "$@"; }

unmixed() {
  rows=$(printf 'SELECT release_version, tokens FROM system.%s\n' local peers | cql --consistency ONE) ||
    die "Cannot list the versions of the members on $name. Check that Cassandra is running there."
  series=$(printf '%s\n' "$rows" | awk -F '\t' '$2 != "" && split($1, part, ".") > 2 { print part[1] "." part[2] }' | sort -u | paste -sd ' ' -)
  case "$series" in
    *' '*) die "The members run different versions of Cassandra ($series), so repairs and schema changes must wait. To finish the upgrade of $use, repeat the command that started it." ;;
  esac
}

has_mode() {
  for mode; do
    ! grep -qxF "storage_compatibility_mode: $mode" /run/cassandra/cassandra.yaml || {
      cql --ping
      return
    }
  done
  return 1
}
# The data directory belongs to the cassandra user, so root must not write to an existing path in it.
record_mode() {
  rm -f "$data/storage-mode.part"
  echo "$1" | dd of="$data/storage-mode.part" conv=excl,fsync status=none
  chmod 644 "$data/storage-mode.part"
  mv -fT "$data/storage-mode.part" "$data/storage-mode"
}
set_mode() {
  unmixed_if_serving
  member_task out "$version"
  record_mode "$1"
  systemctl restart cassandra || die "Cassandra did not start on $name with storage_compatibility_mode $1. See journalctl -u cassandra."
  end=$(($(date +%s) + ${wait_seconds:-600}))
  until member_task whole 2>/dev/null; do
    [ "$(date +%s)" -lt "$end" ] || die "The cluster is not healthy after $name restarted. See nodetool status."
    sleep 1
  done
}
# An interrupted attempt may have left the member drained.
unmixed_if_serving() { ! cql --ping 2>/dev/null || unmixed; }

task=${1:-}
[ "$#" -eq 0 ] || shift
case "$task" in
  unmixed) unmixed ;;
  has-mode) has_mode "$@" ;;
  set-mode) set_mode "$1" ;;
  record-mode) record_mode "$1" ;;
  *) die "usage: cassandra-major TASK, see $0" ;;
esac
