#!/bin/sh
# usage: minio-guard TASK [REASON]
# MinIO's part of the start guard.
#   directories    prints the drives that the guard should compare and stamp
#   has-data       checks whether any drive is formatted
#   identify       prints the deployment ID
#   is-member      exits 10 if another machine serves under this host's name, and 75 if too many drives are incomplete
#   rejoin         checks whether the server may start although its drives are blank, stale or unknown
#   check-sets     checks that no erasure set of the running cluster is beyond its parity
#   watch          sends the server through the start guard if its drives are swapped while it runs
# shellcheck disable=SC2046,SC2086,SC2154 # survey.sh and count.sh come first. Names and paths contain no spaces.
# The sync of uutils flushes every disk and ignores write errors.
if command -v gnusync >/dev/null; then sync() { gnusync "$@"; }; fi
task=${1:-}
# The reason comes last. The start guard of an older release passes further arguments until the apply has replaced it.
for reason; do :; done
permit=/run/rolecall-minio-permit
REPLACED=10
NOT_YET=75

self=$(sed -n 's/^self //p' "$layout") || exit 126
drives=$(awk -v self="$self" '$1 == "drive" && $2 == self { print $3 }' "$layout")

deployment_on() { sed -n 's/.*"id":"\([^"]*\)".*/\1/p' "$1/$format" 2>/dev/null | grep .; }
drives_that_are() { sed -nE "s/^($1) //p" "$work/survey"; }
has_incomplete_drives() { [ -n "$(drives_that_are 'blank|stale|healing')" ]; }
is_running() { systemctl is-active --quiet minio; }

formatted() {
  for drive in $drives; do
    [ -z "$(deployment_on "$drive")" ] || echo "$drive"
  done
}

# The start guard also renews its stamps after a start that it refused, if the directories look intact. So while the
# server is down, a missing drive stays on the list, or it would come back stale. A stale drive is never added to the
# list, or it would pass as current. A running server gets by without a blank or dead drive, which has no stamp then.
guarded_drives() {
  if is_running; then
    formatted
    return
  fi
  for drive in $drives; do
    if grep -qs '^member ' "$record" && grep -qxF "$drive" "$record"; then
      echo "$drive"
    elif condition_of "$drive" | grep -qE 'current|healing'; then
      echo "$drive"
    fi
  done
}

prepare() {
  umask 077
  work=$(mktemp -d -p "${TMPDIR:-/run}") || die 'could not create a temporary directory'
  trap 'rm -rf "$work"' EXIT
  trap 'exit 1' TERM
  survey $drives >"$work/survey" || die "could not write to $work"
}

# This server is not running yet. If a peer reaches one under its name, that is its replacement.
refuse_if_replaced() {
  grep -qsF "\"state\":\"online\",\"endpoint\":\"$self:" "$work"/*.info || return 0
  echo "another machine serves as $self" >&2
  exit "$REPLACED"
}

# An apply has counted the drives of all members. That covers one start within ten minutes, with the drives that it saw.
is_permitted() {
  [ -n "$(find "$permit" -mmin -10 2>/dev/null)" ] && [ "$(sed 1d "$permit")" = "$(cut -d ' ' -f 1 "$work/survey")" ]
}

# Prints the deployment according to the peers, and to the drives that the start guard knows.
known_deployments() {
  grep -ohs '"deploymentID":"[^"]\+' "$work"/*.info | cut -d '"' -f 4
  for drive in $(drives_that_are 'current|healing'); do
    if [ -e "$drive/$stamp" ] || [ ! -e "$record" ]; then deployment_on "$drive"; fi
  done
}

check_deployment() {
  deployment=$(known_deployments | head -n 1)
  [ -n "$deployment" ] || die 'no other member or drive confirms which deployment this host belongs to'
  for drive in $(formatted); do
    [ "$(deployment_on "$drive")" = "$deployment" ] || die "$drive belongs to another MinIO deployment"
  done
}

# A drive that was mounted in the wrong place looks stale, but has data that another place needs.
check_position() {
  uuid=$(sed -n 's/.*"this":"\([^"]*\)".*/\1/p' "$1/$format")
  position=$(sed 's/.*"sets"://' "$1/$format" | tr ',' '\n' | grep -nF "\"$uuid\"" | cut -d : -f 1)
  grep -qx "drive $self $1 [0-9.]* $position" "$layout" || die "$1 holds a drive that belongs at another path or on another host"
}

# MinIO reports a stale drive as healthy. Without its format file, the drive keeps its objects, MinIO adds the missing
# ones, and the other members see it as healing until then.
refill_stale_drives() {
  for drive in $(drives_that_are stale); do
    check_position "$drive"
  done
  for drive in $(drives_that_are stale); do
    mv -fT "$drive/$format" "$drive/$format.stale" || die "could not prepare $drive for healing"
    rm -f "$drive/$stamp"
    sync "$drive/.minio.sys"
  done
}

# Fails unless the parity covers this host's incomplete drives together with the other members'.
admit() {
  # When all members restart together, the others need a moment.
  deadline=$(($(date +%s) + 9))
  while :; do
    ask_set_peers
    refuse_if_replaced
    if is_permitted; then
      [ "$(head -n 1 "$permit")" = allow-data-loss ] || refill_stale_drives
      break
    elif problem=$(count_drives possible); then
      check_deployment
      refill_stale_drives
      break
    fi
    [ -n "$(set_peers)" ] || die "there is no other member to copy the objects from. $problem"
    [ "$(date +%s)" -lt "$deadline" ] || die "$problem"
    sleep 1
  done
  rm -f "$permit"
  echo 'MinIO will heal the drives.'
}

check_membership() {
  if has_incomplete_drives; then
    admit
  else
    # Any running member reports the state of all, so a few are enough.
    ask_info 5 $(set_peers | shuf -n 3)
    refuse_if_replaced
  fi
}

# The start guard lets a server start if this times out or fails, so turn that into a refusal first.
is_member() {
  timeout -k 1 26 "$0" check-membership
  case $? in
    # Never exits 0, because that would make the guard forget a replacement that is only temporarily down.
    0) exit 1 ;;
    "$REPLACED") exit "$REPLACED" ;;
    124 | 137) echo 'timed out while counting the drives' >&2 ;;
  esac
  exit "$NOT_YET"
}

rejoin() {
  if [ "$reason" = removed ]; then
    ask_info 15 $(set_peers | shuf -n 3)
    refuse_if_replaced
    die "another machine has served as $self"
  fi
  admit
}

check_sets() {
  ! grep -qx allow-data-loss "$layout" || return 0
  ask_info 15 127.0.0.1
  count_drives known >&2
}

# Cheap enough to run every second. It changes if a drive is mounted, unmounted, emptied or formatted.
fingerprint() { stat -c '%n %d %i' $(printf "%s/$format\n" $drives) 2>/dev/null; }

# usage: find_danger EARLIER_SURVEY SURVEY
# Prints why the server must not keep running with these drives.
find_danger() {
  for drive in $(echo "$2" | sed -n 's/^stale //p'); do
    # A drive that MinIO has just formatted has no stamp yet.
    [ -e "$drive/$stamp" ] || continue
    if echo "$1" | grep -qxE "(current|blank|healing) $drive"; then echo "$drive was swapped for an older copy."; fi
  done
  if echo "$2" | grep -qE '^(blank|healing) '; then "$0" check-sets 2>&1 | grep '^MinIO deletes'; fi
}

# MinIO formats a blank drive automatically within half a minute.
watch() {
  last='' conditions='' rounds=0
  while sleep 1; do
    if [ -e "$permit" ] && is_running; then rm -f "$permit"; fi
    current=$(fingerprint)
    # The other members' drives may be swapped a moment later.
    [ "$current" = "$last" ] || rounds=5
    last=$current
    [ "$rounds" -gt 0 ] || continue
    # A rejoining member is about to get new stamps, which must not happen during the survey.
    grep -qs '^member ' "$record" || continue
    rounds=$((rounds - 1))
    earlier=$conditions
    conditions=$(survey $drives)
    is_running || continue
    danger=$(find_danger "$earlier" "$conditions")
    [ -n "$danger" ] || continue
    echo "Restarting MinIO, so that its start guard checks the drives. $danger" >&2
    systemctl try-restart --no-block minio
  done
}

case $task in
  directories) guarded_drives | grep . || echo "$drives" ;;
  has-data) [ -n "$(formatted)" ] ;;
  identify) deployment_on "$(formatted | head -n 1)" || die 'no drive of MinIO is formatted' ;;
  is-member) is_member ;;
  check-membership) prepare && check_membership ;;
  rejoin) prepare && rejoin ;;
  check-sets) prepare && check_sets ;;
  watch) watch ;;
  *) die 'usage: minio-guard directories|has-data|identify|is-member|rejoin|check-sets|watch' ;;
esac
