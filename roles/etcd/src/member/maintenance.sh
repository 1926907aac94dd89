# shellcheck shell=sh disable=SC2154 # common.sh defines the settings.
# Transfers leadership and frees space.

# An unresponsive member counts as a follower. It cannot transfer leadership, and must remain restartable.
is_leader() {
  status=$(ctl "$here" endpoint status -w fields) || return 1
  [ "$(field MemberID "$status")" = "$(field Leader "$status")" ]
}

step_down() {
  tries=0
  while [ "$tries" -lt 20 ]; do
    is_leader || return 0
    tries=$((tries + 1))
    for id in $(ctl "$here" member list | awk -F ', ' -v name="$name" '$2 == "started" && $6 == "false" && $3 != name { print $1 }'); do
      ctl "$here" move-leader "$id" >/dev/null && break
    done
    sleep 0.2
  done
  is_leader || return 0
  die "$name could not transfer leadership to another member. See: controller doctor"
}

# Clears a NOSPACE alarm, or fails. It processes all members, because any of them can raise the alarm again. It takes no
# lock, because that would be a write.
free_space() {
  all_respond
  status=$(ctl "$here" endpoint status -w fields)
  revision=$(field Revision "$status")
  # A compaction runs in the background, and a defragmentation frees only what it has deleted so far.
  if ! output=$(ctl "$here" --command-timeout=3600s compact --physical "$revision" 2>&1); then
    case "$output" in *'revision has been compacted'*) ;; *) die "Could not compact revision $revision: $output" ;; esac
  fi
  for member in $(split_commas "$all_endpoints"); do
    shrink "$member"
    all_respond
  done
  ctl "$here" alarm disarm
  alarms=$(ctl "$here" alarm list)
  [ -z "$alarms" ] || die "etcd still has an alarm: $alarms"
}

# --physical waits only for the member that receives it, so this waits for the others to finish compacting.
shrink() {
  quota=$(value quota-backend-bytes) before=''
  for _ in $(seq 600); do
    status=$(ctl "$1" endpoint status -w fields)
    used=$(field DBSizeInUse "$status")
    [ "$used" != "$before" ] || break
    before=$used
    sleep 2
  done
  ctl "$1" --command-timeout=600s defrag
  status=$(ctl "$1" endpoint status -w fields)
  size=$(field DBSize "$status")
  [ -n "$size" ] || die "Could not read the size of the database at $1."
  [ "$((size * 10))" -lt "$((quota * 9))" ] ||
    die "etcd still refuses writes: $1 needs $size of $quota bytes. Delete keys or raise the quota, then run this again."
}

defragment_now() {
  ctl "$here" endpoint health --cluster
  step_down
  ctl "$here" --command-timeout=600s defrag
  ctl "$here" endpoint health --cluster
}

defragment() {
  alarms=$(ctl "$here" alarm list)
  case "$alarms" in
    # 'alarm disarm' would clear this one too.
    *CORRUPT*) die "etcd reports corrupt data, so nothing was defragmented: $alarms" ;;
    *NOSPACE*) free_space ;;
    # The lock lets one member at a time defragment.
    *) ctl "$here" --command-timeout=3600s lock rolecall/defragment "$0" defragment-now ;;
  esac
}
