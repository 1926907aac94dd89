#!/bin/sh
# Read-only checks that plans and recipes rely on. A failed or empty reply never counts as success.
# shellcheck disable=SC2086,SC2154 # See client.sh.

# usage: lost NODE URL
# Succeeds if the cluster has dropped the node and nothing responds at its address.
lost() {
  nodes=$(node_names "$here") || answer_no "$name is not responding or has no elected master"
  ! list_contains "$nodes" "$1" || answer_no "it is still in the cluster: move it instead"
  answer=0
  ask --max-time 8 -o /dev/null "$2/" 2>/dev/null || answer=$?
  # curl's codes for an unknown host, a refused connection and a timeout.
  case "$answer" in 6 | 7 | 28) ;; *) answer_no "a server is still responding at $2: stop it, or move the node instead" ;; esac
}

# usage: gone NODE
gone() {
  nodes=$(node_names "$here") || answer_no "$name is not responding or has no elected master"
  ! list_contains "$nodes" "$1" || answer_no "$1 is still running: bring its agent back, and repeat this command"
}

# usage: available [URL]
# Succeeds if every shard has a primary.
available() {
  health=$(get "${1:-$here}" '/_cat/health?h=status') || answer_no "$name is not responding or has no elected master"
  case "$health" in green* | yellow*) return 0 ;; esac
  red=$(list_indexes "${1:-$here}" 'h=index&health=red' | head -n 10 | xargs)
  answer_no "these indexes have shards without any copy: $red. Bring back the node that has them, or restore or delete the indexes"
}

# usage: admitted NODE [unless-retired]
admitted() {
  reply=$(settings "$here") || return 1
  ! list_contains "$(listed "$reply" $EXCLUDED)" "$1" || { [ -n "${2:-}" ] && list_contains "$(listed "$reply" $RETIRED)" "$1"; }
}

# usage: retired NODE
retired() { reply=$(settings "$here") && list_contains "$(listed "$reply" $RETIRED)" "$1"; }

# Summarizes the shards for a plan. See overview.ts.
overview() {
  indexes=$(list_indexes "$here" h=index,health,rep)
  reply=$(settings "$here")
  held=$(get "$here" '/_cat/allocation?h=node,shards')
  printf '%s\n' "$indexes" | awk '$2 == "red" && ++red <= 100 { print "red", $1 } $3 == "0" && ++n <= 100 { print "unreplicated", $1 }'
  for node in $(listed "$reply" $RETIRED); do
    list_contains "$(listed "$reply" $EXCLUDED)" "$node" || continue
    printf '%s\n' "$held" | awk -v node="$node" '$1 == node && $2 == "0" { print "retired", node }'
  done
}
