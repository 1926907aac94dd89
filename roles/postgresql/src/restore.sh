# shellcheck shell=bash
# The functions of a restore. They are installed in one file with postgresql.sh, which sets their variables.
# shellcheck disable=SC2154

# A recovery only ends at a time if a later transaction is in the archive.
secure_latest_changes() {
  local segment way_out='To restore without them, add --with unarchived=discard.'
  if "$bin/pg_isready" -q -p "$port"; then
    sql 'SELECT txid_current()' >/dev/null
    backrest check || fail "The latest changes could not be archived. Repair the archive. $way_out"
  elif segment=$(control_value "$data" "Latest checkpoint's REDO WAL file") && [ ! -e "$data/pg_wal/$segment" ]; then
    fail "$data/pg_wal lacks the latest changes. If it is on another disk, mount that. $way_out"
  fi
}

# The remains of a failed restore either lack pg_control, which pgBackRest writes last, or are still recovering.
has_data() { [ -e "$data/global/pg_control" ] && ! { [ -e "$restoring" ] && [ -e "$data/recovery.signal" ]; }; }

# usage: set_aside keep|discard
set_aside() {
  local aside wal
  [ -e "$config/postgresql.conf" ] || return 0
  if has_data && [ "$1" = keep ]; then secure_latest_changes; fi
  systemctl stop "$unit"
  if has_data || { [ -e "$data" ] && [ ! -e "$restoring" ]; }; then
    aside=$data.before-restore-$(date +%Y%m%dT%H%M%S)
    wal=
    if [ -L "$data/pg_wal" ] && [ -d "$data/pg_wal" ]; then wal=$(readlink -f "$data/pg_wal"); fi
    printf '%s\n' "$(identity_of "$data")" "$aside" "$wal" >"$replaced"
    sync "$replaced"
    mv -T "$data" "$aside"
    echo "The previous data is in $aside."
  fi
  rm -f "$outcome"
  touch "$restoring"
}

# usage: find_wal DIRECTORY ACTION…
# A linked directory may also hold other files, such as lost+found.
find_wal() {
  find "$1/" -mindepth 1 -maxdepth 1 -regextype egrep -regex '.*/([0-9A-F]{8}([0-9A-F]{16}|\.history)[^/]*|archive_status|summaries)' "${@:2}"
}

# Moves linked WAL into the previous data, so that the restored cluster can have its disk.
detach_wal() {
  if [ -L "$aside/pg_wal" ]; then
    rm -rf "$aside/pg_wal.copy"
    install -d -o postgres -g postgres -m 700 "$aside/pg_wal.copy"
    find_wal "$wal" -exec cp -a -t "$aside/pg_wal.copy" {} +
    sync -f "$aside"
    rm "$aside/pg_wal"
  fi
  if [ -d "$aside/pg_wal.copy" ]; then
    mv -T "$aside/pg_wal.copy" "$aside/pg_wal"
    sync "$aside"
  fi
  [ -d "$aside/pg_wal" ] || [ -z "$(find_wal "$wal" -type f)" ] ||
    fail "$aside is missing, and $wal still has WAL. Put the directory back, or move the WAL away."
  find_wal "$wal" -exec rm -rf {} +
}

link_wal() {
  find_wal "$data/pg_wal" -exec mv -t "$wal" {} +
  rm -r "$data/pg_wal"
  as_postgres ln -s "$wal" "$data/pg_wal"
}

# A stopped or crashed server has changes that are not in the archive. Recovery reads a segment from pg_wal if the archive
# lacks it, and ends at the first invalid record.
copy_unarchived_wal() {
  local cluster_id segment
  cluster_id=$(control_value "$data" 'Database system identifier')
  find "$aside/pg_wal/" -maxdepth 1 -type f -regextype egrep -regex '.*/[0-9A-F]{24}' | while read -r segment; do
    # The header of a segment has the ID of its cluster at byte 24.
    if [ "$(od -An -j24 -N8 -tu8 "$segment" | xargs)" = "$cluster_id" ]; then
      cp -a "$segment" "$data/pg_wal/"
    fi
  done
}

# Prints the timeline of the WAL segment that was archived last.
last_archived_timeline() {
  local newest
  newest=$(as_postgres pgbackrest --config="$backup_config" repo-ls "archive/$use" --recurse --output=json |
    grep -oE '/[0-9A-F]{24}-[^{]*\{[^}]*"time":[0-9]+' | sed -E 's|^/(.{8}).*:([0-9]+)$|\2 \1|' | sort | sed -n '$s/.* //p')
  echo $((16#$newest))
}

# The highest timeline, which is PostgreSQL's default, may come from a restore that was abandoned.
follow_live_timeline() {
  local timeline
  timeline=$(previous_value "$aside" "$data" "Latest checkpoint's TimeLineID") || timeline=$(last_archived_timeline)
  # A number needs a history file, which is not in the archive if the server was promoted before it had backups.
  if grep -qx "START TIMELINE: $timeline" "$data/backup_label"; then timeline=current; fi
  echo "recovery_target_timeline = '$timeline'" >>"$data/postgresql.auto.conf"
}

# usage: restore TIME ARCHIVE REPOSITORY
restore() {
  local target=() aside='' wal='' gap=''
  [ -z "$1" ] || target=(--type=time --target="$1" --target-action=promote)
  if has_data || [ ! -e "$restoring" ]; then fail "$data was not moved aside. Start a new restore."; fi
  if [ -n "$2" ]; then as_postgres tar -x -C "$3" <"$2"; fi
  systemctl stop "$unit"
  if [ -e "$replaced" ]; then aside=$(sed -n 2p "$replaced") wal=$(sed -n 3p "$replaced"); fi
  rm -rf --one-file-system "$data"
  if [ -n "$wal" ]; then detach_wal; fi
  install -d -o postgres -g postgres -m 700 "$data"
  # A hot standby refuses to recover if settings such as max_connections are lower than they were.
  # Each restore is followed by a full backup, so the last backup before a time is on the timeline that was live then.
  backrest --log-level-console=info --recovery-option=hot_standby=off --target-timeline=current "${target[@]}" restore
  if [ -n "$wal" ]; then link_wal; fi
  # A copy of the repository is restored as it is, whatever the previous data has.
  if [ -n "$2" ]; then aside=; fi
  if [ -n "$aside" ] && [ -d "$aside/pg_wal" ]; then copy_unarchived_wal; fi
  if [ -z "$1" ]; then follow_live_timeline; fi
  systemctl start "$unit" || true
  until [ "$(sql 'SELECT pg_is_in_recovery()' 2>/dev/null)" = f ]; do
    as_postgres "$bin/pg_ctl" -s -D "$data" status >/dev/null ||
      fail "$(tail -n 15 "/var/log/postgresql/postgresql-$version-$cluster.log")"
    sleep 1
  done
  if [ -z "$1$2" ]; then gap=$(find_gap "$aside" "$data" "$(sql 'SELECT pg_last_wal_replay_lsn()')"); fi
  printf '%s\n' "$1|$2" "$gap" >"$outcome"
  rm "$restoring"
  for setting in recovery_target_time recovery_target_{action,timeline} restore_command hot_standby; do
    sql "ALTER SYSTEM RESET $setting"
  done
}

# usage: verify_restore TIME ARCHIVE keep|discard
verify_restore() {
  local gap
  verify_replaced
  [ "$(head -n 1 "$outcome" 2>/dev/null)" = "$1|$2" ] ||
    fail "$data is not the result of this restore. Release its locks (controller locks), and start a new one."
  gap=$(sed -n 2p "$outcome")
  [ -z "$gap" ] || [ "$3" = discard ] || fail "$gap"
}
