#!/bin/sh
# Decides whether objects may be missing from a drive, and heals them.
healed=/var/cache/minio-healed
guard=/usr/local/lib/rolecall/minio-guard

# A server that has restarted was offline before, so objects written in that time are on too few drives.
is_healed() {
  started_at=$(cat "$healed" 2>/dev/null) || die "no full healing scan has run from this member yet"
  states | awk -v age="$(($(date +%s) - started_at))" '
    $1 == "server" { known++; if ($4 <= age) late = late " " $3 }
    $1 == "server" && $2 != "online" || $1 == "drive" && $2 != "ok" { away = away " " $3 }
    $1 == "drive" && $4 == "healing" { healing = healing " " $3 }
    END {
      if (away != "") print "offline:" away
      else if (healing != "") print "still healing:" healing
      else if (late != "") print "restarted since the last full scan:" late
      else if (age < 0) print "the last scan of all objects is dated in the future"
      else if (!known) print "MinIO could not be queried"
      else exit 0
      exit 1
    }
  ' >&2 || return 1
  ! has_changed reconnections || die "members may have lost their connection since the last full scan"
}

# Prints "up SECONDS" with the lowest uptime if everything is online, or else "offline: ADDRESSES".
cluster_status() {
  states | awk '
    $1 == "server" { known++; if (known == 1 || $4 < up) up = $4 }
    $1 == "server" && $2 != "online" || $1 == "drive" && $2 != "ok" { away = away " " $3 }
    END { if (!known) print "offline: the server on this host could not be queried"; else if (away != "") print "offline:" away; else print "up " up }
  '
}

# Waits until every member writes to all drives. Otherwise a scan would miss writes that skip a drive after it.
# The constants, in seconds:
#   35    Time until a member uses all drives again, which MinIO does not report. It retries a lost connection within
#         30, for 1 (internal/rest/client.go), and polls every 15 for drives missing at start (cmd/erasure-sets.go).
#   335   A server that is not ready after 300 is restarted, so one with this uptime has long been ready.
#   120   Anything longer is not transient: 20 to detect a dead connection (two pings, internal/grid/connection.go)
#         plus the 15 and 31 above, nearly doubled for busy machines. This excludes a dead host's object locks, which
#         MinIO awaits itself while healing (300 or more) and releases after 120 (cmd/lock-rest-server.go).
online_since=
await_stable_cluster() {
  waiting_since=$(date +%s)
  while :; do
    now=$(date +%s)
    outcome=$(cluster_status)
    case "$outcome" in
      up*)
        up=${outcome#up }
        [ "$up" -lt 335 ] || has_changed reconnections || return 0
        # Count from the most recent server start.
        [ -n "$online_since" ] && [ "$((up + 2))" -ge "$((now - online_since))" ] || online_since=$now
        [ "$((now - online_since))" -lt 35 ] || return 0
        outcome='restarting repeatedly'
        ;;
      *) online_since= ;;
    esac
    [ "$((now - waiting_since))" -lt 120 ] ||
      die "Cannot heal all objects: after 120 s, some servers or drives are still $outcome. Bring them back (see mc --config-dir /etc/minio/mc admin info here), then apply again."
    sleep 5
  done
}

# Scans and heals all objects, then prints the outcome. mc prints a line per object. Its colors ignore read failures, so
# this checks the details and drive states. An unreachable drive aborts the scan, since it affects every object.
run_scan() {
  { mc --json admin heal --recursive --force here || :; } | awk '
    function part(text, from, to, at) {
      if (!(at = index(text, from))) return ""
      text = substr(text, at + length(from))
      return (at = index(text, to)) ? substr(text, 1, at - 1) : text
    }
    index($0, "\"status\":\"error\"") == 2 { broken = part($0, "\"message\":\"", "\",\"") " " part($0, "\"cause\":{\"message\":\"", "\",\""); next }
    /"type":"summary"/ { ended = "scanned " part($0, "\"objects_scanned\":", ",") " objects, healed " part($0, "\"objects_healed\":", ","); next }
    {
      why = part($0, "\"detail\":\"", "\",\"type\":")
      # Deleted during the scan.
      if (why ~ /^(Object|Version|Bucket) not found/) next
      rest = substr($0, index($0, "\"after\":"))
      while (match(rest, /"endpoint":"[^"]*","state":"[^"]*/)) {
        drive = part(substr(rest, RSTART, RLENGTH), "\"endpoint\":\"", "\",")
        state = part(substr(rest, RSTART, RLENGTH), "\"state\":\"", "\"")
        rest = substr(rest, RSTART + RLENGTH)
        if (state == "missing" || state == "corrupt") why = (why == "" ? "" : why ", ") state " on " drive
        # If too few drives have intact data of an object, MinIO reports that error as the state of every drive.
        else if (state != "ok" && state !~ /^unknown \(Read failed/) unseen = unseen " " drive
      }
      if (unseen != "") exit
      if (why != "" && ++left == 1) first = part($0, "\"name\":\"", "\",\"before\":") " (" why ")"
      if (left > 50) exit
    }
    END {
      if (unseen != "") print "unseen" unseen
      else if (left) print "left " (left == 1 ? "an object is not on all its drives: " : (left > 50 ? "more than 50" : left) " objects are not on all their drives, first ") first
      else if (ended == "") print "broken " (broken == "" ? "mc exited before the scan finished" : broken)
      else print "fine " ended
    }
  '
}

# Exponential backoff with jitter, capped at 15 s.
pause() {
  sleep "$(awk -v n="$1" -v seed="$$" 'BEGIN { srand(seed + n); s = 2 ^ n; if (s > 15) s = 15; printf "%.1f", s * (0.5 + rand() / 2) }')"
}

# MinIO fills a blank drive automatically, which can take days. Give up only after half an hour without progress.
wait_until_filled() {
  progress=
  while current=$(states | grep '^part \| healing$') && printf '%s\n' "$current" | grep -q ' healing$'; do
    [ "$current" = "$progress" ] || {
      progress=$current
      moved=$(date +%s)
    }
    [ "$(($(date +%s) - moved))" -lt 1800 ] ||
      die "Healing of a new drive made no progress for 30 minutes. Check mc --config-dir /etc/minio/mc admin heal here and journalctl -u minio, then apply again."
    sleep 5
  done
}

# A scan would delete the objects that too many drives lack.
check_parity() {
  problem=$("$guard" check-sets 2>&1) || die "Refusing to heal: $problem. Stop MinIO on those hosts, and mount the old drives again."
}

# Makes at least three scans before giving up, however long each takes.
heal() {
  # A stopped server is behind the others and has nothing to give them.
  is_running || return 0
  [ "${1:-}" != always ] || ! is_downtime_allowed || return 0
  # Serialize scans. A new scan cancels the previous one, which MinIO then reports as complete.
  exec 9>"$healed.lock"
  flock 9
  [ "${1:-}" != always ] && (is_healed) 2>/dev/null && return 0
  # If this scan fails, the one before it must not count.
  rm -f "$healed"
  scan_count=0
  failing=
  while :; do
    check_parity
    await_stable_cluster
    wait_until_filled
    # Stop any abandoned scan, which would block this one.
    mc admin heal --recursive --force-stop here >/dev/null 2>&1 || :
    check_parity
    save_counters
    started_at=$(date +%s)
    outcome=$(run_scan)
    scan_count=$((scan_count + 1))
    case "$outcome" in
      fine*)
        echo "$started_at" >"$healed.part"
        chmod 644 "$healed.part"
        mv "$healed.part" "$healed"
        # A server that restarted during the scan has missed objects again.
        if reason=$(is_healed 2>&1); then
          echo "${outcome#fine }"
          return 0
        fi
        rm -f "$healed"
        outcome="broken $reason"
        ;;
    esac
    now=$(date +%s)
    failing=${failing:-$now}
    [ "$scan_count" -ge 3 ] && [ "$((now - failing))" -ge 120 ] && break
    pause "$scan_count"
  done
  case "$outcome" in
    unseen*) die "Could not heal all objects: this member cannot reach drives that their own servers report as healthy:${outcome#unseen}. Check journalctl -u minio and the network, then apply again." ;;
    left*) die "Could not heal all objects in $scan_count scans: ${outcome#left }. Restore them from another copy or delete them (mc --config-dir /etc/minio/mc admin heal --recursive here lists them all). If MinIO refuses both because a file is corrupted, first move xl.meta and the data that belongs to it out of BUCKET/OBJECT on each drive. Then apply again." ;;
    *) die "Could not heal all objects: ${outcome#broken }. Check mc --config-dir /etc/minio/mc admin heal --recursive here, then apply again." ;;
  esac
}

heal_missed() {
  outcome=$(cluster_status)
  case "$outcome" in
    up*)
      if may_have_missed_writes; then rm -f "$healed"; fi
      heal if-due
      ;;
    # A server that is partitioned or stalled comes back without a restart, so record that a scan is due.
    *)
      rm -f "$healed"
      check_parity
      echo "Nothing was healed, because servers or drives are $outcome"
      ;;
  esac
}
