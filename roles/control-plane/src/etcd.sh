#!/bin/sh
# usage: kubernetes-etcd TASK    The etcd that runs on the control planes. Every task is safe to repeat.
#   outlives NAME             succeeds if the other members have a majority without this one
#   has NAME [ADDRESS]        exits with 0 if it is a member, with 1 if it is not, and with 2 if etcd does not say
#   take-out NAME [ADDRESS]   removes the member. The address finds a member that never started, and so has no name.
#   whole [COUNT]             succeeds if all members answer and vote, and there are this many
#   has-data                  succeeds if this host has a member's database and log
#   is-counted ADDRESS...     asks other control planes about this host's member. 0: it is one; 10: it was removed; 2: unknown
set -eu
tls=/etc/kubernetes/pki/etcd
own=https://127.0.0.1:2379
limit=10

die() { echo "$*" >&2; exit 1; }
# etcd also answers over HTTP, so this needs no etcdctl.
ask() {
  curl -fsS --max-time "$limit" --cacert "$tls/ca.crt" --cert "$tls/healthcheck-client.crt" --key "$tls/healthcheck-client.key" \
    --data "$3" "$1/v3/$2"
}
# Prints ID, name, client URL, peer URL and possibly "learner" for each member, as a majority knows them. Fails without a list.
members() {
  reply=$(ask "$1" cluster/member/list '{"linearizable":true}') || return 1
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
id_of() { printf '%s\n' "$all" | awk -v name="$1" -v url="https://${2:-}:2380" '$2 == name || ($2 == "-" && $4 == url) { print $1; exit }'; }
# A read that a majority agrees on.
answers() { ask "$1" kv/range '{"key":"aGVhbHRo"}' >/dev/null 2>&1; }

outlives() {
  staying=0 answering=0
  while read -r _ name url _ learner; do
    if [ "$name" = "$1" ] || [ -n "$learner" ]; then continue; fi
    staying=$((staying + 1))
    if answers "$url"; then answering=$((answering + 1)); fi
  done <<END
$all
END
  [ "$((answering * 2))" -le "$staying" ] || return 0
  echo "only $answering of the $staying members of etcd that would be left answer" >&2
  return 1
}

# etcd refuses a removal for some seconds after it has lost a member. The majority is checked again, since a drain takes time.
take_out() {
  end=$(($(date +%s) + 90))
  while :; do
    if all=$(members "$own"); then
      id=$(id_of "$@")
      [ -n "$id" ] || return 0
      if outlives "$1" && ask "$own" cluster/member/remove "{\"ID\":\"$id\"}" >/dev/null; then return 0; fi
    fi
    [ "$(date +%s)" -lt "$end" ] || die "Could not remove $1 from etcd within 90 s. Bring the other members back, and run the command again."
    sleep 1
  done
}

whole() {
  there=0
  while read -r _ name url _ learner; do
    [ -z "$learner" ] || die "$name does not vote yet"
    answers "$url" || die "the member of etcd on $name does not answer"
    there=$((there + 1))
  done <<END
$all
END
  [ "$there" = "${1:-$there}" ] || die "etcd has $there members, and not $1"
}

is_counted() {
  limit=3 verdict=2
  name=$(sed -n 's/^ *- --name=//p' /etc/kubernetes/manifests/etcd.yaml) && [ -n "$name" ] || return 2
  peer=$(sed -n 's|^ *- --initial-advertise-peer-urls=https://\(.*\):2380$|\1|p' /etc/kubernetes/manifests/etcd.yaml)
  key=$(printf %s /registry/configmaps/kube-system/kubeadm-config | base64 -w 0)
  for address; do
    all=$(members "https://$address:2379") || continue
    [ -z "$(id_of "$name" "$peer")" ] || return 0
    # A peer that has started as an empty cluster of its own does not know any other member.
    if ask "https://$address:2379" kv/range "{\"key\":\"$key\",\"count_only\":true}" | grep -q '"count":"1"'; then verdict=10; fi
  done
  return "$verdict"
}

task=${1:-}
[ $# = 0 ] || shift
case $task in outlives | has | whole) all=$(members "$own") || { echo 'no majority of etcd answers' >&2; exit 2; } ;; esac
case $task in
  outlives) outlives "$1" ;;
  has) [ -n "$(id_of "$@")" ] ;;
  take-out) take_out "$@" ;;
  whole) whole "${1:-}" ;;
  has-data) set -- /var/lib/etcd/member/wal/*.wal; [ -e "$1" ] && [ -s /var/lib/etcd/member/snap/db ] ;;
  is-counted) is_counted "$@" ;;
  *) die 'usage: kubernetes-etcd TASK' ;;
esac
