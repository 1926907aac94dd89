#!/bin/sh
# usage: kubernetes-etcd TASK
# Manages the etcd that runs on the control planes. Every task is idempotent.
#   outlives NAME             succeeds if the other members have a quorum without NAME
#   has NAME [ADDRESS]        exits 0 if NAME is a member, 1 if not, and 2 if etcd does not respond
#   take-out NAME [ADDRESS]   removes the member. ADDRESS identifies a member that never started and has no name.
#   whole [COUNT]             succeeds if all members respond and vote, and there are COUNT of them
#   has-data                  succeeds if this host has a member's database and log
#   identify, position        print the cluster's ID and the raft index, for a manifest
#   count [REVISION]          prints the number of keys, without events. Exits 3 if the revision was compacted.
#   is-counted ADDRESS...     queries other control planes about this host. 0: member, 10: removed, 2: unknown
set -eu
tls=/etc/kubernetes/pki/etcd
local_url=https://127.0.0.1:2379
limit=10

# Uses etcd's HTTP gateway, so etcdctl is not needed.
request() {
  curl -fsS --max-time "$limit" --cacert "$tls/ca.crt" --cert "$tls/healthcheck-client.crt" --key "$tls/healthcheck-client.key" \
    ${4:+"$4"} --data "$3" "$1/v3/$2"
}
# Prints each member's ID, name, client URL, peer URL and possibly "learner", from a linearizable read. Fails if the
# list is empty.
members() {
  reply=$(request "$1" cluster/member/list '{"linearizable":true}') || return 1
  printf '%s\n' "$reply" | grep -o '{"ID":[^}]*}' | awk '
    function value(key, found) {
      if (!match($0, "\"" key "\":\\[?\"[^\"]*")) return "-"
      found = substr($0, RSTART, RLENGTH)
      sub(/.*"/, "", found)
      return found
    }
    { print value("ID"), value("name"), value("clientURLs"), value("peerURLs"), /"isLearner":true/ ? "learner" : "" }
    END { exit !NR }'
}
id_of() { printf '%s\n' "$member_list" | awk -v name="$1" -v url="https://${2:-}:2380" '$2 == name || ($2 == "-" && $4 == url) { print $1; exit }'; }
# Performs a read that requires a quorum.
responds() { request "$1" kv/range '{"key":"aGVhbHRo"}' >/dev/null 2>&1; }

has_quorum_without() {
  staying=0 answering=0
  while read -r _ name url _ learner; do
    if [ "$name" = "$1" ] || [ -n "$learner" ]; then continue; fi
    staying=$((staying + 1))
    if responds "$url"; then answering=$((answering + 1)); fi
  done <<END
$member_list
END
  [ "$((answering * 2))" -le "$staying" ] || return 0
  echo "only $answering of the $staying remaining etcd members are responding" >&2
  return 1
}

# etcd rejects a removal for a few seconds after losing a member. The quorum is checked again, because a drain takes
# time.
remove_member() {
  deadline=$(($(date +%s) + 90))
  while :; do
    if member_list=$(members "$local_url"); then
      id=$(id_of "$@")
      [ -n "$id" ] || return 0
      if has_quorum_without "$1" && request "$local_url" cluster/member/remove "{\"ID\":\"$id\"}" >/dev/null; then return 0; fi
    fi
    [ "$(date +%s)" -lt "$deadline" ] || die "Could not remove $1 from etcd within 90 s. Bring the other members back, and run the command again."
    sleep 1
  done
}

check_all_members() {
  member_count=0
  while read -r _ name url _ learner; do
    [ -z "$learner" ] || die "$name is not a voting member yet"
    responds "$url" || die "the etcd member on $name is not responding"
    member_count=$((member_count + 1))
  done <<END
$member_list
END
  [ "$member_count" = "${1:-$member_count}" ] || die "etcd has $member_count members, expected $1"
}

check_membership() {
  limit=3 verdict=2
  name=$(sed -n 's/^ *- --name=//p' /etc/kubernetes/manifests/etcd.yaml) && [ -n "$name" ] || return 2
  peer=$(sed -n 's|^ *- --initial-advertise-peer-urls=https://\(.*\):2380$|\1|p' /etc/kubernetes/manifests/etcd.yaml)
  key=$(printf %s /registry/configmaps/kube-system/kubeadm-config | base64 -w 0)
  for address; do
    member_list=$(members "https://$address:2379") || continue
    [ -z "$(id_of "$name" "$peer")" ] || return 0
    # Trust only a peer that has the real cluster's data. One that started empty lists no other members.
    if request "https://$address:2379" kv/range "{\"key\":\"$key\",\"count_only\":true}" | grep -q '"count":"1"'; then verdict=10; fi
  done
  return "$verdict"
}

number_in() { printf '%s\n' "$reply" | sed -n "s/.*\"$1\": *\"\([0-9]*\)\".*/\1/p"; }
status_field() {
  reply=$(request "$local_url" maintenance/status '{}')
  number_in "$1" | grep . || die "etcd did not report its $1."
}

# usage: count_range FROM TO REVISION
count_range() {
  range="\"key\":\"$(printf %s "$1" | base64)\",\"range_end\":\"$(printf %s "$2" | base64)\""
  reply=$(request "$local_url" kv/range "{$range,\"count_only\":true,\"revision\":\"$3\"}" --no-fail)
  case $reply in
    # A count of zero is omitted.
    *'"header"'*) number_in count | grep . || echo 0 ;;
    *'has been compacted'*) exit 3 ;;
    *) die "Could not count the keys in etcd: $reply" ;;
  esac
}
# Events expire after an hour, and often outnumber all other objects.
count_keys() {
  limit=120
  before_events=$(count_range / /registry/events/ "$1")
  after_events=$(count_range /registry/events0 0 "$1")
  echo "keys $((before_events + after_events))"
}

task=${1:-}
[ $# = 0 ] || shift
case $task in
  outlives | has | whole)
    member_list=$(members "$local_url") || {
      echo 'etcd has no quorum' >&2
      exit 2
    }
    ;;
esac
case $task in
  outlives) has_quorum_without "$1" ;;
  has) [ -n "$(id_of "$@")" ] ;;
  take-out) remove_member "$@" ;;
  whole) check_all_members "${1:-}" ;;
  has-data)
    set -- /var/lib/etcd/member/wal/*.wal
    [ -e "$1" ] && [ -s /var/lib/etcd/member/snap/db ]
    ;;
  identify) status_field cluster_id ;;
  # A restore raises the revision, and may keep the cluster ID. Only the raft index shows that the data is older.
  position) status_field raftIndex ;;
  count) count_keys "${1:-0}" ;;
  is-counted) check_membership "$@" ;;
  *) die 'usage: kubernetes-etcd TASK' ;;
esac
