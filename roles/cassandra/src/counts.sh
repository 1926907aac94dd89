#!/bin/sh
# The variables come from node.conf.
# shellcheck disable=SC1091,SC2154
# usage: cassandra-counts TASK
# Counting rows would read all data, so these tasks use the server's statistics.
#   identify      prints the member's host ID
#   partitions    prints the estimated number of partitions in each keyspace
#   compare DIR   checks that the server has loaded as many SSTables as the manifests in DIR list for each table
set -eu
. /etc/cassandra/node.conf

identify() {
  info=$(/usr/local/bin/nodetool info)
  printf '%s\n' "$info" | sed -n 's/^ID *: *//p' | grep . || die "nodetool info printed no host ID on $name."
}

# Prints KEYSPACE TABLE NUMBER for the statistic that matches $1, without indexes.
statistic() {
  stats=$(/usr/local/bin/nodetool tablestats) || die "nodetool tablestats failed on $name. See journalctl -u cassandra."
  printf '%s\n' "$stats" | awk -v label="^[ \t]*$1: " '
    /^Keyspace ?: / { keyspace = $NF }
    $1 == "Table" { table = "" }
    $1 == "Table:" { table = $2 }
    table != "" && $0 ~ label { print keyspace, table, ($NF < 0 ? 0 : $NF) }' |
    grep . || die "nodetool tablestats listed no tables on $name."
}

partitions() {
  tables=$(statistic 'Number of (partitions|keys) .estimate.')
  printf '%s\n' "$tables" | awk '
    $1 !~ /^system(_schema|_traces|_distributed)?$/ { total[$1] += $3 }
    END { for (keyspace in total) printf "%s %.0f\n", keyspace, total[keyspace] }' | sort
}

# 3.11 cannot start with compaction disabled.
may_have_compacted() {
  case "$version" in
    3.*) grep -qsaF never_purge_tombstones "/proc/$(systemctl show -p MainPID --value cassandra)/cmdline" ;;
    *) return 1 ;;
  esac
}

# Until a restore settles, a member has all the SSTables that it imported, and compacts none, even if they have expired.
compare() {
  [ -d "$1" ] || die "The backup's manifests are missing from $1 on $name, so the restore cannot be verified."
  set -- "$1"/*.manifest
  if [ ! -e "$1" ]; then
    echo 'warning: this backup has no counts to compare. Cassandra has imported all of its files. [code: counts_not_compared]' >&2
    return 0
  fi
  loaded=$(statistic 'SSTable count')
  if result=$(printf '%s\n' "$loaded" | sed 's/^/loaded /' | awk '
    $1 == "loaded" { loaded[$2 "." $3] = $4 }
    $1 == "note" && sub(/^sstables\./, "", $2) { expected[$2] += $3 }
    END {
      for (table in expected) {
        total += expected[table]
        if (loaded[table] + 0 < expected[table]) missing = missing sprintf(" %s has %d of %d.", table, loaded[table], expected[table])
      }
      print (missing == "" ? total + 0 : missing)
      exit missing != ""
    }' - "$@"); then
    echo "$name has loaded all $result SSTables of the backup."
  elif may_have_compacted; then
    echo "warning: the counts cannot be compared, because $name restarted during the restore and may have merged SSTables:$result [code: counts_not_compared]" >&2
  else
    die "$name has fewer SSTables than the backup:$result See journalctl -u cassandra." \
      "If you compacted these tables during the restore, delete ${1%/*}/*.manifest there and run it again."
  fi
}

case "${1:-}" in
  identify) identify ;;
  partitions) partitions ;;
  compare) compare "$2" ;;
  *) die "usage: cassandra-counts TASK, see $0" ;;
esac
