#!/bin/sh
# Detects interruptions that no server restarted for. A member that is partitioned or stalled misses writes, and looks
# healthy as soon as it is back. The servers' counters still show it.
# shellcheck disable=SC2154 # client.sh and heal.sh define the paths.

EMPTY_SHA256=e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855

# Prints how often the members have reconnected to each other, or "unknown". 256 selects the RPC metrics.
reconnections() {
  url=$(grep -os 'https\?://127\.0\.0\.1:[0-9]*' /etc/minio/mc/config.json | head -n 1)
  reply=
  # In curl's configuration, quotes and backslashes must be escaped.
  # Before 7.86, curl signs the host without its port, so the Host header must not have one either.
  [ -z "$url" ] || reply=$(
    paste -d : /etc/minio/root-user /etc/minio/root-password | sed -e 's/[\\"]/\\&/g' -e 's/.*/user = "&"/' |
      curl -K - --silent --fail --max-time 10 --noproxy '*' --cacert /etc/minio/certs/CAs/authority.crt \
        --aws-sigv4 aws:amz:us-east-1:s3 -H 'Host: 127.0.0.1' -H "x-amz-content-sha256: $EMPTY_SHA256" \
        "$url/minio/admin/v3/metrics?n=1&types=256"
  ) || reply=
  # The total comes before the numbers for each connection.
  printf '%s\n' "$reply" | grep -o '"reconnectCount":[0-9]*' | sed -n '1s/.*://p' | grep . || echo unknown
}

# Prints how many calls to other members have failed, or "unknown".
failed_calls() {
  timeout 60 "$client" --config-dir /etc/minio/mc admin prometheus metrics here cluster 2>/dev/null 9>&- | awk '
    /^minio_inter_node_traffic_errors_total[{ ]/ { total += $NF; found = 1 }
    END { if (found) printf "%.0f\n", total; else print "unknown" }
  '
}

# Prints how often a drive has been unavailable or too slow, or "unknown" if MinIO lists no such errors.
drive_errors() {
  mc --json admin info here | grep -o '"totalErrorsAvailability":[0-9]*' |
    awk -F : '{ total += $2 } END { if (NR) printf "%.0f\n", total; else print "unknown" }'
}

# usage: has_changed COUNTER
# Compares a counter with its value at the start of the last scan.
has_changed() {
  [ "$("$1")" != "$(cat "$healed.$1" 2>/dev/null || echo unknown)" ]
}

save_counters() {
  for counter in reconnections failed_calls drive_errors; do
    "$counter" >"$healed.$counter"
    chmod 644 "$healed.$counter"
  done
}

# usage: last_scan_is_older_than HOURS
last_scan_is_older_than() { [ -n "$(find "$healed" -mmin "+$(($1 * 60))" 2>/dev/null)" ]; }

# Errors may never stop on a busy cluster. So only the timer acts on them, and at most every six hours.
may_have_missed_writes() {
  if last_scan_is_older_than 6; then
    ! has_changed failed_calls || return 0
    ! has_changed drive_errors || return 0
  fi
  [ "$(reconnections)" = unknown ] || return 1
  echo 'warning: cannot read how often the members have reconnected, so all objects are scanned daily. Upgrade MinIO or curl.' >&2
  last_scan_is_older_than 24
}
