#!/bin/sh
# usage: redis-member TASK (every task is idempotent)
#   state                 prints the state of the server and its cluster as NAME=VALUE lines
#   ask server|sentinel ARG…, ask at ADDRESS PORT ARG…    sends a command
#   ready, make-ready     checks that the server may be stopped; fails over if necessary
#   hand-over [ADDRESS]   manual failover to another member, or to ADDRESS if given
#   primary               prints the primary, if a majority of the sentinels confirms it
#   agreed, agree         checks that all sentinels know exactly the current members, and no replica is chained; corrects both
#   answers ADDRESS       checks whether a server or sentinel responds at ADDRESS
#   read-certificates     makes the server reload its certificate and key
#   backup [FILE]         copies the data, then verifies the copy against the server
# The variables come from the settings file. Address lists and TLS options are word-split on purpose.
# shellcheck disable=SC1091,SC2015,SC2046,SC2086,SC2154
set -u
. /usr/local/lib/rolecall/redis-member.conf
REDISCLI_AUTH=$(sed -n 's/^user default on >\([^ ]*\).*/\1/p' /etc/redis/users.acl 2>/dev/null)
# Before the role is installed there is no ACL file, and the server has the site's password or none.
[ -n "$REDISCLI_AUTH" ] || REDISCLI_AUTH=$(sed -n '1s/^[^\t]*\t[^\t]*\t\(.*\)\t\.$/\1/p' /etc/redis-passwords 2>/dev/null)
export REDISCLI_AUTH
data=/usr/local/lib/rolecall/redis-data

die() { echo "$*" >&2; exit 1; }
timeout_seconds=5
cli() { timeout "$timeout_seconds" redis-cli -e $tls "$@"; }
server() { cli -p "$port" "$@"; }
sentinel() { cli -p "$sentinel_port" "$@"; }
member() { one=$1; shift; cli -h "$one" -p "$port" "$@"; }
others() { for each in $peers; do [ "$each" = "$address" ] || echo "$each"; done; }
count() { set -- $1; echo $#; }

role() { server role | sed -n 1p; }
link() { server role | sed -n 4p; }
primary() { sentinel sentinel get-master-addr-by-name main | sed -n 1p; }
field() { printf '%s\n' "$1" | sed -n "s/\r//g; s/^$2://p"; }
# Reads alternating NAME and VALUE lines for replicas or sentinels. Prints the addresses whose field $1 equals $2.
with() { awk -v field="$1" -v value="$2" 'NR % 2 { key = $0; next } key == "ip" { ip = $0 } key == field && $0 == value { print ip }'; }

# Also requires that no departed sentinels are known, because they could elect another primary during a restart.
alone() { [ "$peers" = "$address" ] && case "$(known "$address")" in '' | "$quorum 0 0") return 0 ;; *) return 1 ;; esac; }

# Prints the addresses of the replicas that count towards a primary's min-replicas-to-write.
counted() { field "$(member "$1" info replication)" 'slave[0-9]*' | awk -F '[=,]' '$6 == "online" && $10 <= 10 { print $2 }'; }
# Checks that the primary $1 accepts writes, and would do so without the replica $2.
accepts_writes() {
  asked=$(member "$1" config get min-replicas-to-write | sed -n 2p)
  [ -n "$asked" ] && [ "$(counted "$1" | grep -cvxF "${2:-nobody}")" -ge "$asked" ]
}
# Checks that the primary accepts writes without this replica. A disconnected replica does not count anyway.
is_dispensable() { [ "$(link)" != connected ] || accepts_writes "$(server role | sed -n 2p)" "$address"; }
ready() {
  # Without an ACL file this is not a member yet. Its data is handled when it joins.
  [ -s /etc/redis/users.acl ] || return 0
  systemctl is-active -q redis-server
  # 3 and 4 mean that it is not running. Any other failure is inconclusive.
  case $? in 3 | 4) return 0 ;; esac
  if [ "$(role)" = slave ]; then
    ! was_interrupted && is_dispensable
  else
    alone && "$data" kept
  fi
}

# INCLUDE sentinels.sh
# INCLUDE hand-over.sh

make_ready() {
  if [ "$peers" = "$address" ]; then
    # Data that is only in memory would be lost on stop.
    "$data" keep && agree
  else
    hand_over
  fi
}

# Sentinel promotes the replica with the lowest priority, and notices a change within ten seconds.
prefer() {
  now=$(primary)
  [ -n "$now" ] || die "the sentinel on $address is not responding: see /var/log/redis/redis-sentinel.log"
  [ "$now" = "$address" ] || die "$now is the primary: run the hand-over there"
  printf '%s\n' $(others) | grep -qxF "$1" || die "$1 is not one of the other members: $(others | paste -sd' ')"
  target=$1
  [ "$(member "$target" role | sed -n 4p)" = connected ] || die "$target is not in sync with the primary"
  before=$(member "$target" config get replica-priority | sed -n 2p)
  # 1 is left over from an interrupted attempt.
  case "$before" in '' | 1) before=100 ;; esac
  trap 'member "$target" config set replica-priority "$before" >/dev/null; member "$target" config rewrite >/dev/null' EXIT
  member "$target" config set replica-priority 1 >/dev/null || die "$target is not responding"
  tries=0
  until sentinel sentinel replicas main | with slave-priority 1 | grep -qxF "$target"; do
    tries=$((tries + 1))
    [ "$tries" -lt 60 ] || die "the sentinel did not pick up the new priority of $target within 30 s"
    sleep 0.5
  done
}

# Skip verification, so that an expired certificate can still be replaced.
read_certificates() {
  tls="$tls --insecure"
  at=/etc/redis-tls
  said=$(server config set tls-cert-file $at/member.crt tls-key-file $at/member.key tls-ca-cert-file $at/ca.crt 2>&1) ||
    die "Redis did not load its new certificate: ${said:-it is not responding}"
}

state() {
  timeout_seconds=2
  info=$(server info)
  now=$(primary)
  theirs=$(member "${now:-$address}" info)
  unsynced=0
  [ ! -e /var/lib/redis-unsynced ] || unsynced=1
  # A full sync starts with a snapshot on the primary (`saving`), during which the replica receives nothing.
  printf '%s\n' "$info" '# Primary' "$theirs" | awk -F '[:\r]' -v unsynced="$unsynced" '
    $0 == "# Primary" { is_primary = 1 }
    !is_primary { own[$1] = $2; next }
    { primary[$1] = $2 }
    /^slave[0-9]*:.*state=online/ { online++ }
    END {
      print "role=" own["role"]
      print "loading=" own["loading"]
      print "loaded=" own["loading_loaded_bytes"]
      print "toLoad=" own["loading_total_bytes"]
      print "link=" own["master_link_status"]
      if (unsynced) print "unsynced=" own["aof_current_rewrite_time_sec"]
      print "syncing=" own["master_sync_in_progress"]
      print "got=" own["master_sync_read_bytes"]
      print "toGet=" own["master_sync_total_bytes"]
      print "saving=" primary["rdb_current_bgsave_time_sec"]
      print "offset=" own["slave_repl_offset"]
      print "primaryOffset=" primary["master_repl_offset"]
      print "online=" online + 0
    }'
  echo "primary=$now"
  echo "replicas=$( (for each in $peers; do known "$each" & done; wait) | awk '$3 > most { most = $3 } END { print most + 0 }')"
  echo "quorum=$(timeout 2 redis-cli $tls -p "$sentinel_port" sentinel ckquorum main 2>&1 | sed -n 1p)"
}

# Prints a sentinel's quorum and its sentinel and replica counts. An offline one prints nothing and is updated later.
known() {
  cli -h "$1" -p "$sentinel_port" sentinel master main |
    awk 'NR % 2 { key = $0; next } { of[key] = $0 } END { if (NR) print of["quorum"], of["num-other-sentinels"], of["num-slaves"] }'
}
agreed() {
  timeout_seconds=1
  others=$(($(count "$peers") - 1))
  for each in $peers; do
    has=$(known "$each")
    [ -z "$has" ] || [ "$has" = "$quorum $others $others" ] || return 1
  done
  [ -z "$(chained)" ] || [ -z "$(settled_primary)" ]
}
# INCLUDE chained.sh
# Prints every sentinel and replica that any member's sentinel knows.
heard_of() {
  for each in $peers; do
    cli -h "$each" -p "$sentinel_port" sentinel sentinels main | with port "$sentinel_port"
    cli -h "$each" -p "$sentinel_port" sentinel replicas main | with port "$port"
  done | sort -u
}
# Hides departed members, which may keep running until their dependents are updated. Without the password a sentinel
# does not announce itself, and a server that follows no primary is not discovered as a replica.
let_go() (
  timeout_seconds=2
  now=$(primary)
  [ -n "$now" ] || return
  for gone in $(heard_of); do
    case " $peers $now " in *" $gone "*) continue ;; esac
    cli -h "$gone" -p "$sentinel_port" sentinel remove main >/dev/null &&
      cli -h "$gone" -p "$sentinel_port" sentinel monitor main "$now" "$port" "$quorum" >/dev/null
    member "$gone" replicaof no one >/dev/null
  done
)
# Reset one sentinel at a time, because a freshly reset sentinel cannot take part in a failover.
agree() {
  follow_directly
  others=$(($(count "$peers") - 1))
  for each in $peers; do
    tries=0
    until has=$(known "$each"); [ -z "$has" ] || [ "$has" = "$quorum $others $others" ]; do
      [ "$tries" -lt 240 ] || die "the sentinel on $each reports quorum, sentinels and replicas as '$has', expected '$quorum $others $others'"
      [ $((tries % 10)) -ne 9 ] || follow_directly
      set -- $has
      [ "$1" = "$quorum" ] || cli -h "$each" -p "$sentinel_port" sentinel set main quorum "$quorum" >/dev/null
      if [ $((tries % 40)) -eq 0 ] && { [ "$2" -gt "$others" ] || [ "$3" -gt "$others" ]; }; then
        let_go
        cli -h "$each" -p "$sentinel_port" sentinel reset main >/dev/null
      fi
      tries=$((tries + 1))
      sleep 0.5
    done
  done
}

[ -n "$REDISCLI_AUTH" ] || case "${1:-}" in
  ready) exit 0 ;;
  *) die "/etc/redis/users.acl cannot be read: run this as root or as a member of the redis group" ;;
esac
case "${1:-}" in
  state) state ;;
  ask)
    case "${2:-}" in
      server) shift 2; server "$@" ;;
      sentinel) shift 2; sentinel "$@" ;;
      at) timeout_seconds=2 at=$3 on=$4 && shift 4 && cli -h "$at" -p "$on" "$@" ;;
      *) die "ask: expected server, sentinel or at" ;;
    esac ;;
  ready) ready ;;
  make-ready) ready || make_ready ;;
  hand-over)
    [ -z "${2:-}" ] || prefer "$2"
    hand_over || exit 1
    successor=$(server role | sed -n 2p)
    [ -z "${2:-}" ] || [ "$successor" = "$2" ] || die "$successor became the primary instead of $2, which was not in sync" ;;
  primary) survey && confirmed_primary ;;
  agreed) agreed ;;
  agree)
    rounds=0
    until agreed; do
      rounds=$((rounds + 1))
      [ "$rounds" -le 5 ] || die "the sentinels did not reach agreement: see redis-cli -p $sentinel_port sentinel master main"
      agree
    done ;;
  answers) timeout_seconds=2 && [ -n "$(member "$2" ping)$(cli -h "$2" -p "$sentinel_port" ping)" ] ;;
  read-certificates) read_certificates ;;
  backup) /usr/local/lib/rolecall/redis-backup "${2:-}" ;;
  *) die "usage: redis-member state|ask|ready|make-ready|hand-over|primary|agreed|agree|answers|read-certificates|backup" ;;
esac
