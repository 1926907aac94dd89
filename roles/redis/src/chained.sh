#!/bin/sh
# Functions of redis-member that correct chained replicas. A returning member may still follow a previous primary.
# Sentinel does not discover replicas of replicas, and takes minutes to correct a known replica.
# shellcheck disable=SC2154

# Prints the members that follow a server which is not a primary.
chained() {
  primaries=
  for each in $peers; do
    replication=$(member "$each" info replication)
    case "$replication" in *role:master*) primaries="$primaries $each"; continue ;; esac
    follows=$(field "$replication" master_host)
    case "$primaries " in *" $follows "*) continue ;; esac
    [ -z "$follows" ] || [ "$(field "$(member "$follows" info replication)" role)" = master ] || echo "$each"
  done
}

# Prints the primary if a majority of the sentinels names it, none disagrees, and the server confirms it. Any flag
# besides "master" means that a sentinel cannot reach it or is failing over.
settled_primary() {
  views=$(for each in $peers; do view_of "$each" & done; wait)
  named=${views%% *}
  [ "$(printf '%s\n' "$views" | sort -u)" = "$named master" ] || return 1
  [ $(($(printf '%s\n' "$views" | wc -l) * 2)) -gt "$(count "$peers")" ] || return 1
  [ "$(field "$(member "$named" info replication)" role)" = master ] && echo "$named"
}
view_of() {
  cli -h "$1" -p "$sentinel_port" sentinel master main |
    awk 'NR % 2 { key = $0; next } { of[key] = $0 } END { if ("ip" in of) print of["ip"], of["flags"] }'
}

follow_directly() {
  for replica in $(chained); do
    now=$(settled_primary) || return 0
    [ "$replica" != "$now" ] || continue
    member "$replica" replicaof "$now" "$port" >/dev/null && member "$replica" config rewrite >/dev/null
  done
}
