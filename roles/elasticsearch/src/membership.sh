#!/bin/sh
# Decides whether and how this node starts. Only a node whose `founding` file names it can create a cluster.
# shellcheck disable=SC2015,SC2086,SC2154 # See client.sh.
# The sync of uutils flushes every disk and ignores write errors.
if command -v gnusync >/dev/null; then sync() { gnusync "$@"; }; fi

guard_record=/var/lib/rolecall-guard/elasticsearch
consent=${founding%/*}/given-up

# Works without a master, too.
identity() { get "$1" '/_cluster/state/version?local=true&filter_path=cluster_name,cluster_uuid'; }
has_data() { [ -e "$data/_state" ] || [ -e "$data/nodes/0/_state" ]; }
write() { printf '%s\n' "$2" >"$1.part" && sync "$1.part" && mv "$1.part" "$1" && sync "${1%/*}"; }

# The start guard runs after this, and makes the decision for a member that it has recorded.
may_start() {
  [ -e "$founding" ] || { [ -e "$member_of" ] && { has_data || [ -e "$guard_record" ]; }; }
}

# usage: take_part found|join|replace|adopt
# Allows the first start.
take_part() {
  ! may_start || return 0
  [ "$1" = adopt ] || ! has_data || die "the data in $data is not from a cluster that this role manages: move it elsewhere, or remove this host from the site"
  if [ -e "$member_of" ]; then
    [ -n "$others" ] || die "$name was the only node, and its data is missing. Restore $data. To start over with an empty cluster, apply the site once without this role, delete $member_of, and apply"
    [ "$1" = replace ] || die "$name was part of the cluster, but its data is missing: restore $data, or set replace: ['$name']"
  fi
  option=
  if [ "$1" = found ]; then
    option="-E$initial=$name"
    [ "$election" != zen ] || option="-E$initial=1"
  fi
  write "$founding" "FOUNDING=$option"
  rm -f "$member_of"
}

record_cluster() { write "$member_of" "$(printf 'cluster=%s\nid=%s\nnode=%s' "$cluster" "$1" "$name")"; }

# usage: resume CLUSTER_ID
# Allows a reinstalled host to start with the data that the plan found.
resume() {
  has_data && grep -qsxF "id=$1" "$label" || die "$data no longer has the data that the plan found: mount its disk, and apply again"
  record_cluster "$1"
}

last_error() {
  error=$(journalctl -u elasticsearch -n 500 -o cat | grep -E '\w(Exception|Error): |check failure|Unrecognized' | tail -n 1)
  echo "${error:-see journalctl -u elasticsearch}"
}

# With security enabled, a node without a master may reject the password. That also counts as a response.
answers() { ask --max-time 8 -o /dev/null "$here/"; }

# Prints the URL of another node that has a master. The start guard allows 30 s, so this gives up after 12.
live_peer() {
  end=$(($(date +%s) + 12))
  for url in $others; do
    [ "$(date +%s)" -lt "$end" ] || break
    ask --fail --max-time 3 "$url/_cluster/health?filter_path=status&master_timeout=2s" 2>/dev/null | grep -q '"status"' &&
      echo "$url" && return 0
  done
  return 1
}

# Exits 0 if the cluster has marked this node as retired, 1 if not, and 2 if no other node responds.
is_retired() {
  peer=$(live_peer) && reply=$(settings "$peer") || return 2
  list_contains "$(listed "$reply" $RETIRED)" "$name"
}

# For the start guard. A retired node may still start if the cluster is red, because it may have the missing shards.
is_member() {
  status=0
  is_retired || status=$?
  case "$status" in
    0) ;;
    1) return 0 ;;
    *) return 1 ;;
  esac
  health=$(get "$peer" '/_cat/health?h=status') || return 10
  case "$health" in red*) return 0 ;; esac
  return 10
}

# Checks that the site has given up this node's data. This covers one start within ten minutes, not a later accident.
is_given_up() { [ -n "$(find "$consent" -mmin -10 2>/dev/null)" ]; }

# Fails unless the other nodes have every shard, or this node's data was given up.
check_others() {
  peer=$(live_peer) || die "no other node has a master"
  id=$(field "$(identity "$peer")" cluster_uuid)
  [ ! -e "$member_of" ] || grep -qxF "id=$id" "$member_of" || die "$peer belongs to another cluster, or did not report its cluster ID"
  ! is_given_up || return 0
  # Until the cluster notices that the node is gone, it counts the node's copies.
  nodes=$(node_names "$peer") && ! list_contains "$nodes" "$name" || die "the cluster has not dropped the node yet"
  reason=$(available "$peer") || die "$reason"
}

# Keeps the old files. `_state` goes last, so that an interrupted move is noticed and repeated.
set_aside() {
  aside=$data/set-aside-$(date +%Y%m%dT%H%M%S)
  for entry in indices snapshot_cache nodes node.lock _state; do
    [ -e "$data/$entry" ] || continue
    [ -d "$aside" ] || { mkdir "$aside" && echo "The old files are in $aside."; }
    mv -T "$data/$entry" "$aside/$entry"
  done
}

# usage: rejoin REASON
# For the start guard: prepares to start as a new, empty node. Stale data must not be used, because the cluster may
# still list its shards as in sync and promote them to primaries.
rejoin() {
  [ "$1" != removed ] || die "a recipe removed $name from the cluster, and the next apply will remove the role from this host"
  [ "$1" != foreign ] || is_given_up || die "the files may belong to another node"
  check_others
  ! is_retired || die "a recipe removed $name from the cluster, and the next apply will remove the role from this host"
  [ ! -e "$founding" ] || write "$founding" FOUNDING=
  set_aside
  install -d -o "${owner:-$account}" -g "$account" -m 700 "$data"
  label_data
  rm -f "$consent"
}

look() {
  node=$(identity "$here") || exit 1
  state=$(get "$here" '/_cluster/state/master_node,nodes?filter_path=master_node,nodes.*.name&master_timeout=3s' 2>/dev/null || echo null)
  printf '{"node":%s,"state":%s,"version":"%s"}\n' "$node" "$state" "$(running_version)"
}
