#!/bin/sh
# usage: minio-member TASK    Every task is safe to repeat.
#   whole                    asks for both quorums, then prints how each server and drive stands
#   names                    puts the names of all members back into /etc/hosts where something took them out
#   may-stop                 waits until the cluster can do without this member
#   is-healed                whether all drives are online and full, and all objects were scanned since the last server start
#   heal [always]            if not (or always): copies what was written while a member was away to that member
#   heal-missed              the same, unless a server or drive is away: the timer that calls it tries again
#   bucket NAME VERSIONING ANONYMOUS     makes it; "-" leaves it as it is
#   policy NAME              makes it; its text is in POLICY
#   user NAME                makes it; its password is in PASSWORD
#   grant NAME POLICIES      gives it these policies, separated by commas, and takes others away
#
# POLICY and PASSWORD come from the environment.
# shellcheck disable=SC2153
set -eu

die() { echo "$*" >&2; exit 1; }
# What it leaves behind holds no lock of this program.
mc() { /opt/mc/current/mc --config-dir /etc/minio/mc --no-color "$@" 9>&-; }
# 'mc ready' would ask until the answer is yes.
ready() { timeout 5 /opt/mc/current/mc --config-dir /etc/minio/mc --no-color ready "$@" here >/dev/null 2>&1; }

# Each server and each drive is an object of its own: state, address, for how long it is up or whether it is being healed, and how far that is.
states() {
  mc --json admin info here | tr '{' '\n' | sed -n \
    -e 's/.*"state":"\([^"]*\)","endpoint":"\([^"]*\)".*"uptime":\([0-9]*\).*/server \1 \2 \3/p;t' \
    -e 's/.*"state":"\([^"]*\)","endpoint":"\([^"]*\)".*/server \1 \2 0/p;t' \
    -e 's/.*"endpoint":"\([^"]*\)".*"healing":true.*"state":"\([^"]*\)".*/drive \2 \1 healing/p;t' \
    -e 's/.*"endpoint":"\([^"]*\)".*"state":"\([^"]*\)".*/drive \2 \1/p;t' \
    -e 's/.*"heal_id":.*"endpoint":"\([^"]*\)".*"objects_total_count":\([0-9]*\).*"items_healed":\([0-9]*\),.*/part \3 \1 \2/p'
}

whole() {
  ready || die "there is no write quorum"
  ready --cluster-read || die "there is no read quorum"
  states
}

# cloud-init writes /etc/hosts anew at each boot (manage_etc_hosts), without the other members, and with another address of this one.
names() {
  wanted=$(awk '
    NR == FNR { at[$2] = $1; order[++known] = $2; next }
    {
      line = $0
      sub(/#.*/, "")
      kept = ""
      for (i = 2; i <= NF; i++) {
        if (!($i in at)) kept = kept " " $i
        else if (at[$i] == $1) { kept = kept " " $i; there[$i] = 1 }
        else changed = NR
      }
      if (changed != NR) print line
      else if (kept != "") print $1 "\t" substr(kept, 2)
    }
    END { for (i = 1; i <= known; i++) if (!(order[i] in there)) print at[order[i]] "\t" order[i] }
  ' /etc/minio/peers /etc/hosts)
  [ "$wanted" != "$(cat /etc/hosts)" ] || return 0
  cp -p /etc/hosts /etc/hosts.minio
  printf '%s\n' "$wanted" >/etc/hosts.minio
  mv /etc/hosts.minio /etc/hosts
}

# systemctl exits with 3 or 4 if the unit is not active. Any other failure says nothing about the server.
is_running() {
  status=0
  systemctl is-active --quiet minio || status=$?
  case $status in
    0) return 0 ;;
    3 | 4) return 1 ;;
    *) die "Could not tell whether MinIO is running: systemctl exited with $status" ;;
  esac
}

# Rolecall sets this for a drain if the operator has passed --allow-downtime.
is_downtime_allowed() { [ "${ROLECALL_ALLOW_DOWNTIME:-}" = 1 ]; }

may_stop() {
  ! is_downtime_allowed || return 0
  # One that never became ready is in nobody's quorum.
  is_running || return 0
  tries=0
  while [ "$tries" -lt 12 ]; do
    ready --maintenance && return 0
    tries=$((tries + 1))
    sleep 2
  done
  die "without this member MinIO would lose its write quorum, or drives are being healed: look at mc admin info"
}

# A server was away before it was started, and what was written meanwhile is on too few drives.
is_healed() {
  began=$(cat /var/cache/minio-healed 2>/dev/null) || die "nobody has looked at all objects from here yet"
  states | awk -v age="$(($(date +%s) - began))" '
    $1 == "server" { known++; if ($4 <= age) late = late " " $3 }
    $1 == "server" && $2 != "online" || $1 == "drive" && $2 != "ok" { away = away " " $3 }
    $1 == "drive" && $4 == "healing" { healing = healing " " $3 }
    END {
      if (away != "") print "offline:" away
      else if (healing != "") print "still healing:" healing
      else if (late != "") print "started since all objects were looked at:" late
      else if (age < 0) print "the last scan of all objects is dated in the future"
      else if (!known) print "nobody could ask it"
      else exit 0
      exit 1
    }
  ' >&2
}

# "up SECONDS": for how long the youngest server is, where all are there; or "away ADDRESSES".
standing() {
  states | awk '
    $1 == "server" { known++; if (known == 1 || $4 < up) up = $4 }
    $1 == "server" && $2 != "online" || $1 == "drive" && $2 != "ok" { away = away " " $3 }
    END { if (!known) print "away: nobody could ask the server of this host"; else if (away != "") print "away:" away; else print "up " up }
  '
}

# In seconds. A member writes to all drives again 35 after all of them are well: it has a connection of its own to each, tries one that it lost again after
# 30 at most, for 1 (internal/rest/client.go of MinIO), and looks every 15 for drives that were not there when it started (cmd/erasure-sets.go). Nothing
# that MinIO tells says whether it has them. A server that is not ready after 300 is started again, so one that runs for 335 was ready long ago.
# What lasts for 120 is not transient: a connection that nobody ended is noticed after 20 (two pings, internal/grid/connection.go), and then takes the 15
# and 31 from above; nearly twice that, for machines that are busy. The lock that a dead host left on an object is not in it: MinIO waits for that itself
# while it heals (300 or more), and lets go of it after 120 (cmd/lock-rest-server.go).
#
# An object cannot be brought to a drive that is away; and what is written past a drive that a member does not see yet is missed by whoever looks before.
whole=
settle() {
  waits=$(date +%s)
  while :; do
    now=$(date +%s)
    said=$(standing)
    case "$said" in
      up*)
        up=${said#up }
        [ "$up" -lt 335 ] || return 0
        # It counts from the last start.
        [ -n "$whole" ] && [ "$((up + 2))" -ge "$((now - whole))" ] || whole=$now
        [ "$((now - whole))" -lt 35 ] || return 0
        said='started again and again'
        ;;
      *) whole= ;;
    esac
    [ "$((now - waits))" -lt 120 ] ||
      die "not every object can be healed: after 120 s some servers or drives are still $said; bring them back (mc admin info here), and apply again"
    sleep 5
  done
}

# Looks at all objects, brings each to all its drives, and says what came of it. mc writes a line for each: its colours do not count what MinIO could not
# read, only its details and the states of the drives do. A look that misses a drive ends at once: it would miss that for every object.
look() {
  { mc --json admin heal --recursive --force here || :; } | awk '
    function part(text, from, to, at) {
      if (!(at = index(text, from))) return ""
      text = substr(text, at + length(from))
      return (at = index(text, to)) ? substr(text, 1, at - 1) : text
    }
    index($0, "\"status\":\"error\"") == 2 { broken = part($0, "\"message\":\"", "\",\"") " " part($0, "\"cause\":{\"message\":\"", "\",\""); next }
    /"type":"summary"/ { ended = "looked at " part($0, "\"objects_scanned\":", ",") " objects, healed " part($0, "\"objects_healed\":", ","); next }
    {
      why = part($0, "\"detail\":\"", "\",\"type\":")
      # Deleted while it was looked for.
      if (why ~ /^(Object|Version|Bucket) not found/) next
      rest = substr($0, index($0, "\"after\":"))
      while (match(rest, /"endpoint":"[^"]*","state":"[^"]*/)) {
        drive = part(substr(rest, RSTART, RLENGTH), "\"endpoint\":\"", "\",")
        state = part(substr(rest, RSTART, RLENGTH), "\"state\":\"", "\"")
        rest = substr(rest, RSTART + RLENGTH)
        if (state == "missing" || state == "corrupt") why = (why == "" ? "" : why ", ") state " on " drive
        else if (state != "ok") unseen = unseen " " drive
      }
      if (unseen != "") exit
      if (why != "" && ++left == 1) first = part($0, "\"name\":\"", "\",\"before\":") " (" why ")"
      if (left > 50) exit
    }
    END {
      if (unseen != "") print "unseen" unseen
      else if (left) print "left " (left == 1 ? "an object is not on all its drives: " : (left > 50 ? "more than 50" : left) " objects are not on all their drives, first ") first
      else if (ended == "") print "broken " (broken == "" ? "mc ended before it had looked at all" : broken)
      else print "fine " ended
    }
  '
}

# Twice as long each time, 15 s at most, and some of it by chance.
pause() {
  sleep "$(awk -v n="$1" -v seed="$$" 'BEGIN { srand(seed + n); s = 2 ^ n; if (s > 15) s = 15; printf "%.1f", s * (0.5 + rand() / 2) }')"
}

# MinIO fills a blank drive by itself, which can take days. Give up only after half an hour without progress.
wait_until_filled() {
  progress=
  while current=$(states | grep '^part \| healing$') && printf '%s\n' "$current" | grep -q ' healing$'; do
    [ "$current" = "$progress" ] || { progress=$current; moved=$(date +%s); }
    [ "$(($(date +%s) - moved))" -lt 1800 ] ||
      die "Healing of a new drive made no progress for 30 minutes. Check mc admin heal here and journalctl -u minio, then apply again."
    sleep 5
  done
}

# Looks at everything three times before it is given up, however long each takes.
heal() {
  # One that does not run misses what the others have, and has nothing for them.
  is_running || return 0
  [ "${1:-}" != always ] || ! is_downtime_allowed || return 0
  # Each ends what one before it had begun, and MinIO tells that one that all was looked at.
  exec 9>/var/cache/minio-healed.lock
  flock 9
  [ "${1:-}" != always ] && (is_healed) 2>/dev/null && return 0
  # If this scan fails, the one before it must not count.
  rm -f /var/cache/minio-healed
  looks=0
  failing=
  while :; do
    settle
    wait_until_filled
    # One that was begun before and whose end nobody heard of would be in the way.
    mc admin heal --recursive --force-stop here >/dev/null 2>&1 || :
    began=$(date +%s)
    said=$(look)
    looks=$((looks + 1))
    case "$said" in
      fine*)
        echo "$began" >/var/cache/minio-healed.part
        chmod 644 /var/cache/minio-healed.part
        mv /var/cache/minio-healed.part /var/cache/minio-healed
        # A server that restarted during the scan has missed objects again.
        if why=$(is_healed 2>&1); then
          echo "${said#fine }"
          return 0
        fi
        rm -f /var/cache/minio-healed
        said="broken $why"
        ;;
    esac
    now=$(date +%s)
    failing=${failing:-$now}
    [ "$looks" -ge 3 ] && [ "$((now - failing))" -ge 120 ] && break
    pause "$looks"
  done
  case "$said" in
    unseen*) die "not every object could be healed: this member does not reach drives whose servers say that they are well:${said#unseen}; look at what it says (journalctl -u minio) and at the way there, and apply again" ;;
    left*) die "not every object could be healed in $looks looks: ${said#left }; bring them back from another copy or remove them (mc admin heal --recursive here names all), and apply again" ;;
    *) die "not every object could be healed: ${said#broken }; look at mc admin heal --recursive here, and apply again" ;;
  esac
}

heal_missed() {
  case "$(standing)" in
    up*) heal ;;
    # A server that is cut off or stalled comes back without a restart, so remember that a scan is due.
    *) rm -f /var/cache/minio-healed ;;
  esac
}

bucket() {
  mc mb --ignore-existing "here/$1"
  case "$2" in
    on) mc version enable "here/$1" ;;
    off) mc version suspend "here/$1" ;;
  esac
  [ "$3" = - ] || mc anonymous set "$3" "here/$1"
}

grant() {
  info=$(mc --json admin user info here "$1") || die "Could not read the policies of $1: $info"
  has=$(printf '%s\n' "$info" | sed -n 's/.*"policyName":"\([^"]*\)".*/\1/p' | tr , ' ')
  wants=$(echo "$2" | tr , ' ')
  for policy in $has; do
    case " $wants " in *" $policy "*) ;; *) mc admin policy detach here "$policy" --user "$1" ;; esac
  done
  for policy in $wants; do
    case " $has " in *" $policy "*) ;; *) mc admin policy attach here "$policy" --user "$1" ;; esac
  done
}

task=${1:-}
[ "$#" -eq 0 ] || shift
case "$task" in
  whole) whole ;;
  names) names ;;
  may-stop) may_stop ;;
  is-healed) is_healed ;;
  heal) heal "$@" ;;
  heal-missed) heal_missed ;;
  bucket) bucket "$@" ;;
  policy) printf '%s' "$POLICY" | mc admin policy create here "$1" /dev/stdin ;;
  # mc reads the password from its input, where no list of processes shows it.
  user) printf '%s\n' "$PASSWORD" | mc admin user add here "$1" ;;
  grant) grant "$1" "${2:-}" ;;
  *) die "usage: minio-member whole|names|may-stop|is-healed|heal|heal-missed|bucket|policy|user|grant" ;;
esac
