#!/bin/sh
# The variables come from node.conf.
# shellcheck disable=SC1091,SC2154
# usage: cassandra-commitlog TASK
#   skip-damage   starts a member whose commit log cannot be replayed, and schedules a repair. Run by the operator.
#   options       prints the JVM option for such a start, if one is pending
#   explain       prints the error message for a server that exited while it started
#
# A full disk can leave a torn record in the commit log. Cassandra then exits at every start, because skipping the rest of
# that segment may drop acknowledged writes. Only the operator can accept that.
set -eu
. /etc/cassandra/node.conf
data=/var/lib/cassandra
# cassandra-node deletes this marker once the server accepts clients.
pending=$data/skip-commitlog-damage

skip_damage() {
  ! systemctl is-active --quiet cassandra || die "Cassandra is running on $name, so its commit log was replayed. Nothing was changed."
  journalctl -q -o cat -u cassandra -n 5000 | grep '^ERROR' | tail -n 1 | grep -q 'error while processing commit log' ||
    die "The last error of Cassandra on $name is not about its commit log. See journalctl -u cassandra. Nothing was changed."
  systemctl stop cassandra
  # Cassandra deletes the segments after the replay.
  saved=$(mktemp -d "$data/damaged-commitlog.XXXXXX")
  cp --sparse=always -t "$saved" "$commitlog_dir"/CommitLog-* ||
    die "Cannot copy the commit log to $saved. Free some disk space, delete that directory, and try again."
  for marker in "$data/repair-all-due" "$pending"; do
    rm -f "$marker"
    dd if=/dev/null of="$marker" conv=excl status=none
  done
  sync -f "$data"
  systemctl reset-failed cassandra
  systemctl start cassandra
  echo "$name is running. Apply the site, which repairs it from the other replicas. The old commit log is in $saved."
}

explain() {
  echo 'Cassandra exited while it started. The lines above show why.'
  # Cassandra exits with 100 after a commit log error, a disk error, or when it runs out of memory.
  [ "$(systemctl show -p ExecMainStatus --value cassandra)" = 100 ] || return 0
  echo 'If its commit log is damaged, skip the unreadable part. That loses the writes in it that no other member has:'
  echo "controller run $name -- /usr/local/lib/rolecall/cassandra-commitlog skip-damage"
}

case "${1:-}" in
  skip-damage) skip_damage ;;
  options) [ ! -e "$pending" ] || echo -Dcassandra.commitlog.ignorereplayerrors=true ;;
  explain) explain ;;
  *) die "usage: cassandra-commitlog TASK, see $0" ;;
esac
