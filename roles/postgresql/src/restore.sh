# shellcheck shell=bash
# The functions of a restore. They are installed in one file with postgresql.sh, which sets their variables.
# shellcheck disable=SC2154

# usage: check_restore TARGET ARCHIVE REPOSITORY keep|discard
check_restore() {
  local remains=''
  check_location "$(realpath -m "$data")"
  [ -z "$2" ] || open_copy "$2"
  if [ ! -e "$backup_config" ] && ! is_plain_copy; then
    ! has_data || die "This host cannot read the repository yet, so the backup cannot be checked. Apply the site first, or stop $unit and move $data away."
    return
  fi
  # A failed attempt on a blank host may have left wrong credentials, which only the apply replaces.
  if is_site_repository && [ -e "$restoring" ] && [ ! -e "$replaced" ] && ! has_data; then return; fi
  choose_backup "$1"
  check_links
  [ "$4" = discard ] || check_volumes
  check_archive "$1" "$4"
  [ -n "$1$2" ] || check_timeline
  if [ -e "$restoring" ] && ! has_data; then remains=$data; fi
  check_space "$3" "$remains"
  check_memory
}

# pgBackRest's own check accepts gaps in the archive.
check_latest_wal() {
  local newest archive reach result last
  newest=$(list_backups | tail -n 1)
  archive=$(read_section backup.info db:history | grep "^$(field db-id "$newest")=")
  reach=$(list_segments "$(field db-version "$archive")-${archive%%=*}" | follow_segments "$(field backup-archive-start "$newest")")
  read -r result last _ <<<"$reach"
  [[ $result == end && -n $last ]] ||
    die "The repository is damaged: WAL is missing after ${last:-${newest%%=*}}, so later changes cannot be restored. Take a new backup."
}

check_timeline() {
  local timeline start
  guard intact 2>/dev/null && has_data && [ "$(print_identity)" = "$(field db-system-id "$chosen_cluster")" ] || return 0
  timeline=$(control_value "$data" "Latest checkpoint's TimeLineID")
  start=$(field backup-archive-start "$chosen")
  ((timeline >= 16#${start:0:8})) ||
    die "The last backup follows a restore that $data does not contain. To keep the changes in $data, take a backup first. To return to the restored data without them, restore with a time or with --with backup=$chosen_label, or stop $unit and move $data away."
}

secure_latest_changes() {
  local segment way_out='To restore without them, add --with unarchived=discard.'
  if "$bin/pg_isready" -q -p "$port"; then
    backrest check || die "The latest changes could not be archived. Repair the archive. $way_out"
  elif segment=$(control_value "$data" "Latest checkpoint's REDO WAL file") && [ ! -e "$data/pg_wal/$segment" ]; then
    die "$data/pg_wal lacks the latest changes. If it is on another disk, mount that. $way_out"
  fi
}

# The remains of a failed restore either lack pg_control, which pgBackRest writes last, or are still recovering.
has_data() { [ -e "$data/global/pg_control" ] && ! { [ -e "$restoring" ] && [ -e "$data/recovery.signal" ]; }; }

# The link is lost with the data directory, while the WAL may have survived on its own disk.
relink_lost_wal() {
  local wal
  [ ! -e "$data/pg_wal" ] && [ ! -e "$restoring" ] && (choose_backup '') 2>/dev/null || return 0
  choose_backup ''
  wal=$(linked_in_backup pg_data/pg_wal)
  # Only the guard's stamp proves that no other cluster uses that directory.
  [ -n "$wal" ] && [ -s "$wal/.rolecall-member" ] || return 0
  grep -qsF " $(cut -d ' ' -f 1 "$wal/.rolecall-member") " "/var/lib/rolecall-guard/$data_set" || return 0
  install -d -o postgres -g postgres -m 700 "$(realpath -m "$data")"
  ln -sT "$wal" "$data/pg_wal"
}

# usage: set_aside keep|discard TARGET
set_aside() {
  [ -e "$config/postgresql.conf" ] || return 0
  if has_data && is_time "$2" && "$bin/pg_isready" -q -p "$port"; then
    commit_marker >/dev/null || [ "$1" = discard ]
  fi
  if has_data && [ "$1" = keep ]; then secure_latest_changes; fi
  systemctl stop "$unit"
  relink_lost_wal
  if has_data || { [ -e "$data" ] && [ ! -e "$restoring" ]; }; then move_aside; fi
  rm -f "$outcome"
  mark_restoring
}

# Prints the timeline of the WAL segment that was archived last.
last_archived_timeline() {
  local newest
  newest=$(list_segments "$version-${chosen_cluster%%=*}" | LC_ALL=C sort -k 2 | tail -n 1 | cut -c 1-8)
  echo $((16#$newest))
}

# The highest timeline, which is PostgreSQL's default, may come from a restore that was abandoned.
follow_live_timeline() {
  local timeline start
  if [ "$guard_verdict" = refused ] || ! timeline=$(previous_value "$aside" "$data" "Latest checkpoint's TimeLineID"); then
    timeline=$(last_archived_timeline)
  fi
  start=$(field backup-archive-start "$chosen")
  # The data from before a restore archives to its old timeline if it is started again. Recovery cannot go back to that.
  ((timeline >= 16#${start:0:8})) ||
    warn restore_incomplete "The data from before an earlier restore ran again after the backup $chosen_label, and its changes are not restored." 'keep that data if you need them'
  # A number needs a history file, which is not in the archive if the server was promoted before it had backups.
  ((timeline > 16#${start:0:8})) || timeline=current
  echo "recovery_target_timeline = '$timeline'" >>"$data/postgresql.auto.conf"
}

# usage: unpack_copy ARCHIVE REPOSITORY
# A restore can be resumed with another copy, which must not replay the WAL of the first.
unpack_copy() {
  local part kept
  kept=$2/before-restore-$(date +%Y%m%dT%H%M%S)
  if [ -e "$2/backup/$use" ] && ! tar -xOf "$1" "backup/$use/backup.info" | cmp -s - "$2/backup/$use/backup.info"; then
    for part in archive rolecall backup; do
      [ -e "$2/$part/$use" ] || continue
      as_postgres mkdir -p "$kept/$part"
      mv -T "$2/$part/$use" "$kept/$part/$use"
    done
    echo "The previous repository is in $kept."
  fi
  as_postgres tar -x -C "$2" <"$1"
}

# usage: restore TARGET ARCHIVE REPOSITORY keep|discard
restore() {
  local directory gap=''
  if has_data || [ ! -e "$restoring" ]; then die "$data was not moved aside. Start a new restore."; fi
  systemctl stop "$unit"
  if [ -n "$2" ]; then unpack_copy "$2" "$3"; fi
  reclaim_repository
  choose_backup "$1"
  check_tablespace_access
  recovery_options "$1"
  save_manifest "$1"
  read_replaced
  # A blank host could not read the repository until now.
  if is_site_repository && [ -z "$aside" ]; then
    check_archive "$1" "$4"
    check_space '' "$data"
  fi
  directory=$(realpath -m "$data")
  rm -rf --one-file-system "$directory"
  if [ -n "$wal" ]; then detach_wal; fi
  install -d -o postgres -g postgres -m 700 "$directory"
  # Each restore is followed by a full backup, so the last backup before a time is on the timeline that was live then.
  is_backup "$1" || options+=(--target-timeline=current)
  # A hot standby refuses to recover if settings such as max_connections are lower than they were.
  # Given a link, pgBackRest would try to hand files to the link's owner.
  backrest --pg1-path="$directory" --recovery-option=hot_standby=off "${options[@]}" restore
  if [ -n "$wal" ]; then link_wal "$data"; fi
  # A copy of the repository is restored as it is, whatever the previous data has.
  if [ -n "$2" ]; then aside=; fi
  copy_unarchived_wal "$data"
  if [ -z "$1" ]; then follow_live_timeline; fi
  reserve_timelines "$data" "$1"
  guard reset
  systemctl start "$unit" || true
  until [ "$(sql 'SELECT pg_is_in_recovery()' 2>/dev/null)" = f ]; do
    as_postgres "$bin/pg_ctl" -s -D "$data" status >/dev/null ||
      die "$(tail -n 15 "/var/log/postgresql/postgresql-$version-$cluster.log")"
    sleep 1
  done
  release_timelines "$data"
  if [ -z "$1$2" ]; then gap=$(find_gap "$aside" "$data" "$(sql 'SELECT pg_last_wal_replay_lsn()')"); fi
  printf '%s\n' "$1|$2" "$gap" >"$outcome"
  rm "$restoring"
  for setting in recovery_target{,_time,_action,_timeline} restore_command hot_standby; do
    sql "ALTER SYSTEM RESET $setting"
  done
}

# usage: verify_restore TARGET ARCHIVE keep|discard
verify_restore() {
  local gap
  verify_replaced
  [ "$(head -n 1 "$outcome" 2>/dev/null)" = "$1|$2" ] ||
    die "$data is not the result of this restore. Release its locks (controller locks), and start a new one."
  gap=$(sed -n 2p "$outcome")
  [ -z "$gap" ] || [ "$3" = discard ] || die "$gap"
}
