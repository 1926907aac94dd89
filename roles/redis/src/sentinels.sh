#!/bin/sh
# Functions of redis-member that compare what the sentinels report. A single one may be stalled or cut off.
# shellcheck disable=SC2034,SC2154

# Prints SENTINEL EPOCH PRIMARY STATE for the sentinel at $1, or nothing if it does not respond. STATE is "pending" if
# it may be about to promote a replica, "suspicious" if it considers the primary down, and otherwise "calm".
report_of() {
  timeout_seconds=2
  details=$(cli -h "$1" -p "$sentinel_port" sentinel master main) || return 0
  # Until all replicas are reconfigured, only this command names the promoted one.
  named=$(cli -h "$1" -p "$sentinel_port" sentinel get-master-addr-by-name main | sed -n 1p)
  [ -n "$named" ] || return 0
  printf '%s\n' "$details" | awk -v sentinel="$1" -v named="$named" '
    NR % 2 { key = $0; next }
    { of[key] = $0 }
    END {
      state = of["flags"] ~ /_down/ ? "suspicious" : "calm"
      if (of["flags"] ~ /failover_in_progress/ && of["failover-state"] !~ /^(reconf|update)/) state = "pending"
      print sentinel, of["config-epoch"] + 0, named, state
    }'
}

# Sets `reports`, which the functions below read.
survey() {
  reports=$(
    for each in "$address" $(others); do
      report_of "$each" 2>/dev/null &
    done
    wait
  )
}
responding() { printf '%s\n' "$reports" | cut -d ' ' -f 1; }
any_sentinel_is() { printf '%s\n' "$reports" | grep -q " $1\$"; }

# Prints the primary of the latest failover. Prints several if sentinels with the same epoch disagree.
latest_primary() {
  printf '%s\n' "$reports" | sort -k2,2nr | awk 'NR == 1 { epoch = $2 } $2 == epoch && !seen[$3]++ { print $3 }'
}

# Prints the latest primary if a majority of the sentinels names it, and none is about to replace it.
confirmed_primary() {
  latest=$(latest_primary)
  [ "$(count "$latest")" = 1 ] || return 1
  ! any_sentinel_is pending || return 1
  votes=$(printf '%s\n' "$reports" | grep -cF " $latest ")
  [ $((votes * 2)) -gt "$(count "$peers")" ] || return 1
  echo "$latest"
}

# A sentinel that has voted for another starts no election for twice the failover timeout, or until the primary
# changes. So this requests their votes for an id that none of them has. SENTINEL FAILOVER needs no votes.
postpone_elections() (
  timeout_seconds=2
  epoch=$(sed -n 's/^sentinel current-epoch //p' /etc/redis/sentinel.conf)
  nobody=0000000000000000000000000000000000000000
  for each in $(responding); do
    cli -h "$each" -p "$sentinel_port" sentinel is-master-down-by-addr "$address" "$port" $((${epoch:-0} + 1)) $nobody >/dev/null &
  done
  wait
)

# With a short down-after time, the sentinels take paused writes for a failure. Their reports of it outlive the failover
# by some seconds, so a single slow sentinel could then replace the new primary too. The odd value marks a raised one.
RAISED_DOWN_AFTER_MS=30001
down_after_of() { cli -h "$1" -p "$sentinel_port" sentinel master main 2>/dev/null | sed -n '/^down-after-milliseconds$/{n;p;}'; }
set_down_after() { cli -h "$1" -p "$sentinel_port" sentinel set main down-after-milliseconds "$2" >/dev/null; }

# Adds SENTINEL=MILLISECONDS to `raised` for each value to restore, including those left by an interrupted hand-over.
raise_down_after() {
  for each in $(responding); do
    case "$raised" in *" $each="*) continue ;; esac
    original=$(down_after_of "$each")
    if [ "$original" = "$RAISED_DOWN_AFTER_MS" ]; then
      raised="$raised $each=$down_after_ms"
    elif [ "${original:-5000}" -lt 5000 ]; then
      raised="$raised $each=$original"
      set_down_after "$each" "$RAISED_DOWN_AFTER_MS"
    fi
  done
}

restore_down_after() {
  [ -n "$raised" ] || return 0
  # Lets the sentinels reconnect to the servers first.
  sleep 3
  end=$(($(uptime_seconds) + 60))
  for entry in $raised; do
    until set_down_after "${entry%=*}" "${entry#*=}"; do
      if [ "$(uptime_seconds)" -ge "$end" ]; then
        echo "warning: the sentinel on ${entry%=*} is not responding, and takes 30 s to detect a failure until the next apply" >&2
        break
      fi
      sleep 1
    done
  done
}
