#!/bin/sh
# usage:
#   drain out SECONDS FRONTEND...    Drain this host, and wait up to SECONDS for its connections to close.
#   drain back FRONTEND...           End the drain, and wait until the load balancers have noticed.
#
# Load balancers poll answer.sh every five seconds. Both commands are idempotent.
folder=/run/rolecall-backend
# A load balancer that has not polled for this many seconds is ignored.
poll_timeout=12
# Seconds that a load balancer needs for its health checks after the drain ends.
health_check_seconds=3
# Seconds after which an abandoned drain expires.
drain_expiry=3600

now() { date +%s; }

# Lists the state files of the load balancers that currently poll these front ends.
list_pollers() {
  for frontend; do
    find "$folder/heard" -name "$frontend,*" -newermt "$poll_timeout seconds ago" 2>/dev/null
  done
}

# Waits until every load balancer has received the given state.
await_delivery() {
  state=$1
  shift
  while list_pollers "$@" | while read -r state_file; do cat "$state_file"; done | grep -qv "^$state "; do sleep 0.2; done
}

# Counts the open connections from those load balancers.
count_connections() {
  list_pollers "$@" | while IFS=, read -r _ port address; do
    ss -Hnt state established "( sport = :$port )" dst "$address"
  done | wc -l
}

start_drain() {
  deadline=$(($(now) + poll_timeout + $1))
  shift
  install -d "$folder/drained"
  for frontend; do echo $(($(now) + drain_expiry)) >"$folder/drained/$frontend"; done
  await_delivery drain "$@"
  until [ "$(count_connections "$@")" -eq 0 ]; do
    if [ "$(now)" -ge "$deadline" ]; then
      echo "$(count_connections "$@") connections did not finish in time and will be closed"
      return
    fi
    sleep 0.5
  done
}

end_drain() {
  for frontend; do rm -f "$folder/drained/$frontend"; done
  await_delivery ready "$@"
  [ -z "$(list_pollers "$@")" ] || sleep "$health_check_seconds"
}

task=$1
shift
case $task in
  out) start_drain "$@" ;;
  back) end_drain "$@" ;;
  *) exit 64 ;;
esac
