# shellcheck shell=bash disable=SC2154
# Guards the volumes of the data directory, its WAL and its tablespaces. They cannot have the start guard's stamp, because
# pg_basebackup and pg_rewind would replace it with the primary's. Part of patroni.sh.

volumes_file() { echo "${data%/*}/volumes"; }

# Prints each real path and its mount point, unless the stamped directory is on the same volume.
list_volumes() {
  local path mount
  print_paths | while read -r path; do
    mount=$(mount_of "$path")
    [ "$mount" = "$(mount_of "${data%/*}")" ] || printf '%s\t%s\n' "$(realpath -m "$path")" "$mount"
  done
}

# Exits with 75, which makes the start guard wait.
require_volumes() {
  local paths path mount
  [ -e "$(volumes_file)" ] || return 0
  paths=$(print_paths | xargs -d '\n' realpath -m)
  while IFS=$'\t' read -r path mount; do
    if grep -qxF "$path" <<<"$paths" && ! mountpoint -q "$mount"; then
      echo "$path was on $mount. Mount the disk again, or delete $(volumes_file) if the data has moved" >&2
      exit 75
    fi
  done <"$(volumes_file)"
}

has_recorded_volumes() { [ "$(list_volumes)" = "$(cat "$(volumes_file)" 2>/dev/null)" ]; }

progress_file() { echo "${data%/*}/last-checkpoint"; }
is_separate() { [ -L "$data" ] || mountpoint -q "$data"; }

# Unlike the position of the checkpoint, this also advances in a rewind.
control_time() {
  local time
  time=$(TZ=UTC control_value "$data" 'pg_control last modified') && date -ud "$time" +%s
}
recorded_time() { grep -sxE '[0-9]+' "$(progress_file)" || echo 0; }

# Runs with each of the guard's checks. Only a running member may lower the time, as after a correction of the clock.
record_progress() {
  local time
  is_separate && time=$(control_time) && [ "$time" != "$(recorded_time)" ] || return 0
  if [ "$time" -gt "$(recorded_time)" ] || systemctl is-active -q patroni; then
    install -m 644 -T /dev/stdin "$(progress_file)" <<<"$time"
  fi
}

# A fresh copy of the primary has a backup_label until it has started.
require_latest_data() {
  local time
  if is_separate && [ ! -e "$data/backup_label" ] && time=$(control_time) && [ "$time" -lt "$(recorded_time)" ]; then
    echo "$data is an older copy of this member's data. Mount the current disk, or delete $(progress_file) to accept it" >&2
    exit 75
  fi
}

record_volumes() {
  require_volumes
  require_latest_data
  has_recorded_volumes || list_volumes | install -m 644 -T /dev/stdin "$(volumes_file)"
}
