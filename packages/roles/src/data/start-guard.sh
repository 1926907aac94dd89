#!/bin/sh
# usage: rolecall-guard-NAME TASK    Keeps a service from starting without its data.
#   start     runs before each start of the service, and fails if the start is not safe
#   check     prints why the service must stay down, and fails; changes nothing
#   reset     accepts whatever is in the data directories now
#   record    records the member once it has data, and advances its counter
#   stopped, watch, clear    used by the units
#   intact, report-held      used by rolecall-data-NAME
#
# The record on the system disk holds a state, a random id and a counter, followed by the data directories. Each of those
# holds a stamp with the id and the counter. Stamps are written first, so a stamp behind the record is an older copy.
# shellcheck disable=SC2154 # scripts.ts puts the settings, location.sh and guard-volumes.sh in front.
set -u
# The sync of uutils flushes every disk and ignores write errors.
if command -v gnusync >/dev/null; then sync() { gnusync "$@"; }; fi
records=/var/lib/rolecall-guard
reports=/run/rolecall-guard
record=$records/$name
mounts=$records/.$name.mounts
inner=$records/.$name.inner
# Unlike the record, this outlives a reset.
known=$records/.$name.known
report=$reports/$name.refused
held_report=$reports/$name.held.refused
stamp=.rolecall-member
REMOVED=10
NOT_YET=75

is_running() { systemctl is-active -q "$unit"; }
last_line() { printf '%s\n' "$1" | tail -n 1 | cut -c 1-500; }

# The service's account owns the data directories, so never write through an existing name.
write() {
  rm -f "$1.new" && printf '%s\n' "$2" | dd of="$1.new" conv=excl,fsync status=none && chmod 644 "$1.new" &&
    mv -fT "$1.new" "$1" && sync "${1%/*}"
}
lock() { mkdir -p "$reports" && exec 9>"$reports/$name.lock" && flock -w 80 9; }

# `controller doctor` reads the reports of all guards on a host from one file.
publish() (
  exec 8>"$reports/publish.lock" && flock -w 10 8 && write "$reports/refusals" "$(cat "$reports"/*.refused 2>/dev/null)"
)
set_report() { write "$report" "$(printf '%s\t%s\t%s' "$name" "$(printf '%s' "$1" | tr '\t\n' '  ')" "$2")" && publish; }
clear_report() { [ ! -e "$report" ] || { rm -f "$report" && publish; }; }
clear_reports() { rm -f "$report" "$held_report" && mkdir -p "$reports" && publish; }
remedy() { echo "$advice To accept the data that is there now, run on the host: $0 reset"; }

# Publishes the backups that retention has held. Their list is on the system disk, because a reboot empties the reports.
report_held() {
  [ -d "$record.held" ] || return 0
  mkdir -p "$reports" && write "$held_report" "$(cat "$record.held"/* 2>/dev/null)" && publish
}

has_any_file() {
  directories | while read -r directory; do
    find "$directory/" -mindepth 1 -maxdepth 1 ! -name lost+found ! -name '.rolecall-*' -print -quit 2>/dev/null
  done | grep -q .
}

read_record() {
  state=new id='' counter=0 recorded=''
  [ -e "$record" ] || return 0
  { read -r state id counter && recorded=$(cat); } <"$record" || state=damaged
  case "$state $counter" in 'member '[0-9]* | 'rejoining '[0-9]* | 'removed '[0-9]*) ;; *) state=damaged ;; esac
  case "$counter" in *[!0-9]*) state=damaged ;; esac
}
save_record() { mkdir -p "$records" && write "$record" "$(printf '%s %s %s\n%s' "$1" "$id" "$counter" "$recorded")"; }

# Sets `verdict` and `problem` if this directory is not the one that was recorded.
compare_stamp() {
  found=''
  for file in "$1/$stamp" "$1/$stamp-$id"; do
    [ ! -f "$file" ] || found=$(head -c 100 "$file")
  done
  case "$found" in
    "$id "*[!0-9]* | "$id ") ;;
    "$id "*)
      [ "${found#* }" -ge "$counter" ] || verdict=stale problem="$1 is an older copy of this member's data"
      return
      ;;
  esac
  # With several directories, wrong data matters more than missing data: stale before foreign before lost.
  [ "$verdict" != stale ] || return 0
  if [ -z "$(find "$1/" -mindepth 1 -maxdepth 1 ! -name lost+found 2>/dev/null | head -n 1)" ]; then
    [ "$verdict" = foreign ] || verdict=lost problem="this member had data in $1, and the directory is empty or missing"
  else
    verdict=foreign problem="$1 is not the data directory that this member had"
  fi
}

# Other hosts may stamp a network volume too, so there each member also has a stamp with its own name.
write_stamp() {
  if [ -e "$1/$stamp-$id" ] || is_network_volume "$1"; then
    write "$1/$stamp" "$id $counter" 2>/dev/null
    write "$1/$stamp-$id" "$id $counter"
  else
    write "$1/$stamp" "$id $counter"
  fi
}

# A reinstalled system has no record, but its old disks must agree with each other. A crash can leave them one step apart.
compare_old_stamps() {
  [ ! -e "$known" ] || return 0
  older=$(directories 2>/dev/null | while read -r directory; do
    [ ! -f "$directory/$stamp" ] || printf '%s %s\n' "$(head -c 100 "$directory/$stamp")" "$directory"
  done | sort -k 1,1 -k 2,2nr | awk '$1 != id { id = $1; newest = $2 } $2 < newest - 1 { print; exit }')
  [ -z "$older" ] || verdict=unknown problem="${older#* * } is an older copy than the rest of this member's data"
}
mark_known() { [ -e "$known" ] || { mkdir -p "$records" && touch "$known"; }; }

# A directory that was added has no stamp yet. A new first directory must have moved with its stamp.
stamped_directories() {
  printf '%s\n' "$current" | grep -xF -- "$recorded"
  # The record lists the directories in reverse.
  former_first=$(printf '%s\n' "$recorded" | tail -n 1)
  printf '%s\n' "$current" | grep -qxF -- "$former_first" || printf '%s\n' "$current" | head -n 1
}

# Sets `verdict` to new, intact, lost, foreign, stale or unknown, and `problem` to a description.
inspect() {
  read_record
  verdict=intact problem=''
  [ "$state" != new ] || {
    verdict=new
    compare_old_stamps
    return
  }
  [ "$state" != damaged ] || {
    verdict=unknown problem="the guard's record $record is damaged"
    return
  }
  current=$(directories) || status=$? current=''
  [ -n "$current" ] || {
    verdict=unknown problem='the data directories could not be determined'
    return
  }
  output=$(has_data 2>&1)
  status=$?
  if [ "$status" -ge 124 ]; then
    verdict=unknown problem="the check for data did not finish (exit status $status): $(last_line "$output")"
  elif [ "$status" -ne 0 ]; then
    verdict=lost problem="this member had data in $(printf '%s\n' "$current" | paste -sd ' '), and it is gone"
  elif [ "$state" != rejoining ]; then
    while read -r directory; do
      compare_stamp "$directory"
    done <<EOF
$(stamped_directories)
EOF
    [ "$verdict" != intact ] || compare_mounts
  fi
}

# Stamps the data directories and then the record. A new id makes every earlier copy of the data foreign.
advance() {
  case "$state" in
    new | rejoining)
      rm -f "$mounts" "$inner"
      id=$(cat /proc/sys/kernel/random/uuid) counter=0 state=member
      ;;
  esac
  counter=$((counter + 1)) recorded=''
  current=$(directories) || return 1
  while read -r directory; do
    [ -d "$directory" ] || continue
    write_stamp "$directory" || return 1
    recorded=$(printf '%s\n%s' "$directory" "$recorded")
  done <<EOF
$current
EOF
  [ -n "$recorded" ] && save_record "$state" && mark_known
}

refuse() {
  echo "$name must not start: $1. $2" >&2
  set_report "it must not start: $1" "$2"
  # systemd tries again, which is how a member starts once its disk or its cluster is back. This paces the attempts.
  sleep 3
  exit 1
}

ask_cluster() {
  output=$(is_member 2>&1)
  case $? in
    0) [ "$state" != removed ] || state=member ;;
    "$NOT_YET") refuse "it is waiting for its cluster: $(last_line "$output")" "$advice" ;;
    "$REMOVED")
      # Remembered, because the others may be unreachable at the next boot.
      if [ "$state" = new ]; then advance; fi
      state=removed
      save_record removed
      ;;
  esac
  printf '%s\n' "$output" | sed -n '/^warning: /p' >&2
  [ "$state" != removed ] || verdict=removed problem='the cluster has removed or replaced this member'
}

warn_of_dropped_directories() {
  dropped=$(printf '%s\n' "$recorded" | grep -vxF -- "$current" | paste -sd ' ')
  [ -z "$dropped" ] || echo "warning: $name starts without $dropped, which is no longer among its data directories" >&2
}

start() {
  lock || refuse 'timed out waiting for the lock of the guard' "See: systemctl status rolecall-guard-$name"
  inspect
  if [ "$verdict" != intact ]; then
    await_mounts
    inspect
  fi
  if [ "$verdict" = new ] && missing=$(find_missing_volume); then refuse 'a volume is missing' "$missing"; fi
  # On the first start, a member without data is left to the role.
  if [ "$verdict" = new ] && ! has_data >/dev/null 2>&1; then
    clear_report
    return 0
  fi
  [ "$verdict" != intact ] || warn_of_dropped_directories
  case "$verdict" in new | intact) ask_cluster ;; esac
  case "$verdict" in
    # A full disk must not keep the service down.
    new | intact) advance || echo "$name: the guard could not write its stamp" >&2 ;;
    unknown) refuse "$problem" "$(remedy)" ;;
    *)
      [ "$can_rejoin" = yes ] || refuse "$problem" "$(remedy)"
      output=$(rejoin "$verdict" 2>&1) || refuse "$problem, and it cannot rejoin: $(last_line "$output")" "$(remedy)"
      echo "$name rejoins as a follower: $problem. $output" >&2
      save_record rejoining
      ;;
  esac
  clear_report
  return 0
}

record() {
  lock || return 1
  is_running || return 0
  inspect
  case "$verdict $state" in
    'new new') has_data >/dev/null 2>&1 || return 0 ;;
    'intact '*) ;;
    'lost rejoining') return 0 ;;
    *)
      set_report "it is running, but $problem" "$(remedy)"
      return 0
      ;;
  esac
  if advance && save_mounts; then
    clear_report
    return 0
  fi
  set_report 'its start guard cannot write to the data directory or the system disk' 'Check whether a disk is full or read-only.'
  return 1
}

check() {
  status=0
  inspect
  # The role's program is missing. The plan reports that, and must be allowed to reinstall it.
  case "$status" in 126 | 127) return 0 ;; esac
  case "$verdict $state" in 'intact removed') problem='the cluster has removed or replaced this member' ;; new* | intact*) return 0 ;; esac
  if [ "$can_rejoin" = yes ] && [ "$verdict" != unknown ]; then
    # It may still rejoin, unless the last attempt was refused.
    [ -e "$report" ] && ! is_running || return 0
    echo "$name: $(cut -f 2 "$report")" >&2
  else
    echo "$name must not start: $problem" >&2
  fi
  return 1
}

# Stricter than `check`: a member that may still rejoin has nothing worth backing up.
intact() {
  inspect
  case "$verdict $state" in
    'intact removed') problem='the cluster has removed or replaced this member' ;;
    new* | intact*) return 0 ;;
  esac
  echo "$name does not have its own data: $problem. $(remedy)" >&2
  return 1
}

watch() {
  report_held
  while :; do
    # A new process each time, so that an updated program takes effect without a restart.
    "$0" record
    read_record
    case "$state" in new | rejoining) sleep 2 ;; *) sleep 15 ;; esac
  done
}

case "${1:-}" in
  start | check | record | watch | intact) "$1" ;;
  report-held) report_held ;;
  stopped) lock && inspect && if [ "$verdict $state" = 'intact member' ]; then rm -f "$mounts" && advance; fi ;;
  reset) lock && mark_known && rm -f "$record" && clear_report ;;
  clear) clear_reports ;;
  *)
    echo "usage: $0 start|check|reset|record" >&2
    exit 2
    ;;
esac
