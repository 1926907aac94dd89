#!/bin/sh
# A check like those in evidence.sh. host/cluster/empty.ts waits for the same condition.
# shellcheck disable=SC2086,SC2154 # See client.sh.

# usage: emptied NODE [NODES]
# Succeeds if NODES other nodes are present and have all copies of every shard, so the node can stop safely. The node's
# own shard count proves nothing, because a crashed node has no shards either.
emptied() {
  reply=$(settings "$here") || answer_no "$name is not responding or has no elected master"
  list_contains "$(listed "$reply" $EXCLUDED)" "$1" || answer_no "shards may still be allocated to $1"
  stay=$(get "$here" '/_cat/nodes?h=name,node.role' | awk -v node="$1" '$1 != node && $2 ~ /[dhwcs]/ { n++ } END { print n + 0 }')
  [ "$stay" -ge "${2:-1}" ] || answer_no "only $stay of the ${2:-1} other nodes are in the cluster"
  active=$(get "$here" '/_cat/health?h=shards') || answer_no "$name does not report the cluster's health"
  shards=$(get "$here" '/_cat/shards?h=index,shard,state,node') || answer_no "$name does not list the shards"
  # A relocating copy is listed as "SOURCE -> ADDRESS ID TARGET".
  printf '%s\n' "$shards" | awk -v node="$1" -v stay="$stay" -v active="$active" '
    NF { shard = $1 "[" $2 "]"; wanted[shard]++ }
    $3 == "STARTED" || $3 == "RELOCATING" { rows++; if ($4 != node && $NF != node) safe[shard]++ }
    END {
      if (active !~ /[0-9]/ || rows + 0 != active + 0) { print "the list of shards is incomplete or changing"; exit 1 }
      for (shard in wanted) if (safe[shard] < wanted[shard] && safe[shard] < stay && ++short <= 5) names = names " " shard
      if (short) { print short " shards lack copies outside " node ", such as" names; exit 1 }
    }'
}
