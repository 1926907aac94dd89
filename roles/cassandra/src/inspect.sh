#!/bin/sh
# usage: inspect TASK
# Read-only queries. This script is sent with each query, so it works regardless of the release installed on the host.
#   keyspaces    lists the keyspaces with their replication
#   serving      prints nodetool status if this member accepts clients. A member that is drained, or has stopped
#                after a disk error, still lists itself as up.
#   schema       lists the tables and views with their compaction, and the indexes with their options
#   ring         prints nodetool status, if that is the role's own nodetool
#   cluster      prints nodetool describecluster, with the sections that 3.11 lacks
set -eu
cql() { timeout 10 /usr/local/lib/rolecall/cassandra-cql "$@"; }

cluster() {
  described=$(/usr/local/bin/nodetool describecluster)
  printf '%s\n' "$described"
  case "$described" in *'Stats for all nodes:'*) return ;; esac
  states=$(/usr/local/bin/nodetool status)
  # Without these, the members must have one schema. A new member cannot log in while the password is being changed.
  versions=$(printf 'SELECT release_version, %s\n' 'broadcast_address FROM system.local' 'peer FROM system.peers' | cql --consistency ONE) || :
  printf '%s\n' "$states" | awk '$1 ~ /^[UD?][NLJM]$/ { live += $1 ~ /^U/; count[substr($1, 2)]++; all++ }
    END { printf "Stats for all nodes:\nLive: %d\nJoining: %d\nMoving: %d\nLeaving: %d\nData Centers:\n#Nodes: %d\n",
      live, count["J"], count["M"], count["L"], all }'
  echo 'Database versions:'
  printf '%s\n' "$versions" | awk -F '\t' '$1 != "" { on[$1] = on[$1] ", " $2 } END { for (version in on) print version ": [" substr(on[version], 3) "]" }'
}

case "$1" in
  schema)
    printf 'SELECT keyspace_name, %s\n' 'table_name, compaction FROM system_schema.tables' 'view_name, compaction, base_table_name FROM system_schema.views' \
      'index_name, options FROM system_schema.indexes' | cql --consistency ONE
    ;;
  ring) [ -e /etc/cassandra/node.conf ] && exec /usr/local/bin/nodetool status ;;
  cluster) cluster ;;
  keyspaces) echo 'SELECT keyspace_name, replication FROM system_schema.keyspaces' | cql --consistency ONE ;;
  serving) cql --ping && exec /usr/local/bin/nodetool status ;;
  *) exit 2 ;;
esac
