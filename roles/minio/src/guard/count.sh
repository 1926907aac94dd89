#!/bin/sh
# Counts the incomplete (blank, stale or healing) drives of each erasure set, across all members. MinIO deletes an
# object from the remaining drives once more drives lack it than the parity covers.
# shellcheck disable=SC2154 # main.sh defines self and work.
config=/etc/minio
client=/opt/mc/current/mc
layout=$config/erasure-sets

# Prints the other hosts that share an erasure set with this one.
set_peers() {
  awk -v self="$self" '
    $1 != "drive" { next }
    NR == FNR { if ($2 == self) shared[$4]; next }
    $2 != self && $4 in shared && !seen[$2]++ { print $2 }
  ' "$layout" "$layout"
}

# usage: mc_on PEER SECONDS ARGUMENT...
# Runs mc against a peer, with a copy of the local alias.
mc_on() (
  peer=$1 seconds=$2
  shift 2
  copy=$(mktemp -d -p "$work") && mkdir "$copy/certs" && cp -r "$config/mc/certs/CAs" "$copy/certs/" &&
    sed "s|https://127\\.0\\.0\\.1:|https://$peer:|" "$config/mc/config.json" >"$copy/config.json" &&
    timeout -k 1 "$seconds" "$client" --config-dir "$copy" --no-color "$@" here 2>/dev/null
)

# usage: ask_info SECONDS PEER...
ask_info() {
  limit=$1
  shift
  for peer; do
    mc_on "$peer" "$limit" --json admin info >"$work/$peer.info" &
  done
  wait
}

# A server that is waiting for the others may be unable to list its drives. Its health check still responds.
ask_set_peers() {
  rm -f "$work"/*.health
  # shellcheck disable=SC2046 # Host names contain no spaces.
  ask_info 12 $(set_peers)
  for peer in $(set_peers); do
    grep -qE '"mode":|connection refused' "$work/$peer.info" || mc_on "$peer" 3 ready --cluster-read >"$work/$peer.health" &
  done
  wait
}

# Prints the lines "own CONDITION DRIVE", "peer STATE HOST DRIVE", and "idle HOST" for a host that is up but not serving.
evidence() {
  sed 's/^/own /' "$work/survey"
  cat "$work"/*.info 2>/dev/null | tr '{' '\n' | sed -n \
    -e 's|.*"endpoint":"https://\([^:"]*\):[0-9]*\([^"]*\)".*"healing":true.*|peer healing \1 \2|p;t' \
    -e 's|.*"endpoint":"https://\([^:"]*\):[0-9]*\([^"]*\)".*"state":"\([^" ]*\).*|peer \3 \1 \2|p'
  grep -lsE '"error":"Get .*connection refused|"mode":"initializing"|is not ready' "$work"/*.info "$work"/*.health |
    sed 's|.*/\(.*\)\.[a-z]*$|idle \1|'
}

# usage: count_drives known|possible
# Prints why an erasure set is beyond its parity, and fails. `known` counts the drives that are known to be incomplete.
# `possible` adds the drives that could not be checked, in the sets to which this host would add an incomplete one.
#
# Members that boot together cannot ask each other. So each has an equal share of the parity, and a member within its
# share may assume the same of the idle ones. A member beyond its share assumes nothing, and waits until it can count.
count_drives() {
  evidence | awk -v self="$self" -v mode="$1" '
    $1 == "own" && $2 ~ /blank|stale|healing/ { incomplete[self, $3] }
    $1 == "peer" && $3 != self && $2 ~ /healing|unformatted/ { incomplete[$3, $4]; reported[$3] }
    $1 == "peer" && $2 == "ok" { online[$3, $4]; reported[$3] }
    $1 == "idle" { idle[$2] }
    $1 == "parity" { parity = $2 }
    $1 == "drive" {
      host = $2
      set = $4
      if (!size[set, host]++) hosts[set] = hosts[set] " " host
      if ((host, $3) in incomplete) {
        known[set]++
        names[set] = names[set] " " host ":" $3
        if (host == self) own[set]++
      } else if (host != self && !((host, $3) in online)) {
        unknown[set, host]++
      }
    }
    END {
      for (set in known) {
        total = known[set]
        unchecked = ""
        if (mode == "possible" && !own[set]) continue
        if (mode == "possible" && total <= parity) {
          count = split(hosts[set], members, " ")
          share = int(parity / count)
          for (i = 1; i <= count; i++) {
            host = members[i]
            if (!unknown[set, host]) continue
            total += (own[set] <= share && host in idle && !(host in reported)) ? share : unknown[set, host]
            unchecked = unchecked " " host
          }
        }
        if (total <= parity) continue
        printf "MinIO deletes objects if more than %d drives of an erasure set are blank, outdated or healing. ", parity
        printf "Found %d (%s)", known[set], substr(names[set], 2)
        print (unchecked == "" ? "" : ", and could not check the drives on" unchecked)
        exit 1
      }
    }
  ' - "$layout"
}
