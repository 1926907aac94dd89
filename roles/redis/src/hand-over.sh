#!/bin/sh
# Functions of redis-member that make another member the primary without losing an acknowledged write.
# Sentinel promotes a replica without telling the old primary, sometimes long after it accepted the request. So
# writes resume only once this server is a replica, or no sentinel can have a failover pending.
# shellcheck disable=SC2034,SC2154

# Outlasts any query between two renewals, and a sentinel's TILT mode if this script is killed.
PAUSE_MS=60000
DAY_SECONDS=86400
# How long to try to start a failover, and how long to wait in all for the outcome of one.
START_SECONDS=120
OUTCOME_SECONDS=300

uptime_seconds() { cut -d . -f 1 /proc/uptime; }

# `witnesses` is set while writes are paused. It lists the sentinels that could have started a failover since.
pause_writes() {
  witnesses=$(printf '%s\n' "$address" "$witnesses" "$(responding)" | sort -u)
  # A PING after the last write would put some replicas ahead of the new primary, and force them into a full sync.
  server config set repl-ping-replica-period "$DAY_SECONDS" >/dev/null &&
    server client pause "$PAUSE_MS" write >/dev/null
}
# An interrupted hand-over leaves writes paused, and may have requested a failover.
was_interrupted() { [ "$(server config get repl-ping-replica-period | sed -n 2p)" = "$DAY_SECONDS" ]; }
restore_pings() { server config set repl-ping-replica-period "$ping_period" >/dev/null; }
resume_writes() { restore_pings && server client unpause >/dev/null && witnesses=; }

may_be_replaced() { any_sentinel_is pending || latest_primary | grep -v '^$' | grep -qvxF "$address"; }
resume_if_safe() {
  survey
  # The pause also blocks the sentinels' connections, so one could start an election just as it ends.
  if any_sentinel_is suspicious; then
    postpone_elections
    survey
  fi
  for witness in $witnesses; do
    obstacle_unless "the sentinel on $witness is not responding" has_responded "$witness" || return 1
  done
  ! may_be_replaced && resume_writes
}
has_responded() { responding | grep -qxF "$1"; }

# usage: obstacle_unless REASON COMMAND…    If the command fails, keeps REASON for the error message.
obstacle_unless() {
  reason=$1
  shift
  "$@" && return
  obstacle=$reason
  return 1
}

# Waits briefly until every replica that Sentinel may promote has all writes up to now.
replicas_catch_up() (
  timeout_seconds=2
  replicas=$(sentinel sentinel replicas main | with flags slave)
  wanted=$(field "$(server info replication)" master_repl_offset)
  [ -n "$replicas" ] && [ -n "$wanted" ] || return 1
  end=$(($(uptime_seconds) + 2))
  for replica in $replicas; do
    until [ "$(field "$(member "$replica" info replication)" slave_repl_offset)" -ge "$wanted" ] 2>/dev/null; do
      [ "$(uptime_seconds)" -lt "$end" ] || return 1
      sleep 0.1
    done
  done
)

# Sentinel discovers a new replica within ten seconds. An undiscovered one would keep following the old primary.
are_replicas_discovered() {
  discovered=$(sentinel sentinel replicas main | with port "$port")
  for each in $(field "$(server info replication)" 'slave[0-9]*' | sed 's/^ip=\([^,]*\),.*/\1/'); do
    printf '%s\n' "$discovered" | grep -qxF "$each" || return 1
  done
}

# For 30 s after a stall, a sentinel is in TILT mode: it accepts a failover, but postpones it.
can_sentinel_act() {
  has_responded "$address" && [ "$(field "$(sentinel info sentinel)" sentinel_tilt)" = 0 ] && [ "$(primary)" = "$address" ]
}
can_fail_over() {
  obstacle_unless 'its sentinel is not responding or is in TILT mode' can_sentinel_act &&
    obstacle_unless 'its replicas are missing or lagging' replicas_catch_up
}

request_failover() {
  obstacle_unless 'no majority of the sentinels names it as the primary' [ "$now" = "$address" ] || return 1
  can_fail_over || return 1
  [ "$elapsed" -gt 20 ] || are_replicas_discovered || return 1
  raise_down_after
  pause_writes && can_fail_over || return 1
  reply=$(sentinel sentinel failover main 2>&1) && return
  obstacle="its sentinel did not accept the failover (${reply:-no reply})"
  return 1
}

# Demotes this server at the failover, not ten seconds later as Sentinel would. Clients wait until $1 accepts writes.
step_down() {
  pause_writes
  server replicaof "$1" "$port" >/dev/null || return 1
  end=$(($(uptime_seconds) + 8))
  until accepts_writes "$1" || [ "$(uptime_seconds)" -ge "$end" ]; do
    sleep 0.1
  done
}
release_clients() {
  restore_pings
  server config rewrite >/dev/null
  server client kill type normal >/dev/null
  server client kill type pubsub >/dev/null
  resume_writes
}

advance_failover() {
  [ -z "$witnesses" ] || pause_writes
  survey
  now=$(confirmed_primary)
  if [ -n "$now" ] && [ "$now" != "$address" ]; then
    step_down "$now" || sleep 1
  elif may_be_replaced; then
    obstacle='the sentinels have not finished their failover'
    pause_writes
    sleep 0.1
  elif [ "$elapsed" -ge "$START_SECONDS" ] || ! request_failover; then
    [ -z "$witnesses" ] || resume_if_safe
    sleep 1
  fi
}

become_replica() {
  started=$(uptime_seconds)
  obstacle='its server is not responding'
  until [ "$(role)" = slave ]; do
    elapsed=$(($(uptime_seconds) - started))
    if [ -z "$witnesses" ] && [ "$elapsed" -ge "$START_SECONDS" ]; then
      die "no other member took over as primary from $address, because $obstacle: see redis-member ask sentinel sentinel master main"
    elif [ "$elapsed" -ge "$OUTCOME_SECONDS" ]; then
      server client pause $((DAY_SECONDS * 1000)) write >/dev/null
      die "the hand-over from $address did not finish, because $obstacle. Writes stay paused, since a late failover would lose them. Restart the sentinel that is stuck (systemctl restart redis-sentinel), then run on $address: $0 hand-over"
    fi
    advance_failover
  done
}

# A sentinel that stalls right after the promotion leaves the other replicas attached to this server.
redirect_replicas() {
  survey
  [ "$(confirmed_primary)" = "$1" ] || return 0
  for replica in $(counted "$address" | grep -vxF "$1"); do
    member "$replica" replicaof "$1" "$port" >/dev/null && member "$replica" config rewrite >/dev/null
  done
}

hand_over() (
  [ -n "$(others)" ] || die "no other member took over as primary from $address, because it is the only member"
  witnesses=
  ping_period=$(server config get repl-ping-replica-period | sed -n 2p)
  ! was_interrupted || witnesses=$address
  case "$ping_period" in '' | "$DAY_SECONDS") ping_period=10 ;; esac
  reports=
  raised=
  trap restore_down_after EXIT
  if [ -n "$witnesses" ]; then
    survey
    raise_down_after
  fi
  become_replica
  [ -z "$witnesses" ] || release_clients
  now=$(server role | sed -n 2p)
  tries=0
  until [ "$(link)" = connected ] && is_dispensable; do
    tries=$((tries + 1))
    if [ "$tries" -ge 40 ]; then
      [ "$(link)" = connected ] || die "$address is not connected to the primary $now: see /var/log/redis/redis-server.log"
      die "without $address, the primary $now would have too few in-sync replicas to accept writes: fix the other replicas first (redis-member state)"
    fi
    [ $((tries % 5)) -ne 0 ] || redirect_replicas "$now"
    sleep 1
  done
)
