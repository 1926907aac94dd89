# shellcheck shell=bash disable=SC2154
# The functions of a restore. They are installed in one file with patroni.sh, which sets their variables.

# usage: check_restore TARGET keep|discard recovers|copies
check_restore() {
  [ -e "$backup_config" ] || die 'This member has not been set up with backups. Apply the site first.'
  choose_backup "$1"
  check_location "$(realpath -m "$data")"
  require_volumes
  check_links
  [ "$2" = discard ] || check_volumes
  [ "$3" = copies ] || check_archive "$1" "$2"
  check_ancestry "$1"
  check_space '' "$(realpath -m "$data").new"
  check_memory
  timeout 60 patronictl --config-file "$config/config.yml" list >/dev/null || die 'Patroni cannot reach etcd, which a restore needs. Start etcd first.'
}

# usage: archive_everything TARGET keep|discard
archive_everything() {
  local way_out='To restore without them, add --with unarchived=discard.'
  if [ "$2" = discard ]; then
    { commit_marker >/dev/null && backrest check; } || warn wal_not_archived 'The latest changes could not be archived.'
    return
  fi
  is_primary 2>/dev/null || die "$use has no primary that could archive its latest changes. Start a member. $way_out"
  if is_time "$1"; then commit_marker >/dev/null; fi
  backrest check || die "The latest changes could not be archived. Repair the archive. $way_out"
}

set_aside() {
  mark_restoring
  systemctl stop patroni
  if [ -e "$data/postmaster.pid" ]; then as_postgres "$bin/pg_ctl" -s -D "$data" -m fast stop || true; fi
  # An empty directory is left by an earlier attempt, whose record of the previous data must stay.
  if [ -n "$(ls -A "$data" 2>/dev/null)" ]; then move_aside; fi
  # Patroni may not be allowed to create the target of a link.
  [ ! -L "$data" ] || install -d -o postgres -g postgres -m 700 "$(realpath -m "$data")"
  guard reset
}

# usage: timeline_at TIME
# Every promotion starts a timeline and archives its history file. The latest timeline may come from a later restore.
timeline_at() {
  as_postgres pgbackrest --config="$backup_config" --repo="$repository_number" repo-ls "archive/$stanza/$version-${chosen_cluster%%=*}" \
    --recurse --filter='\.history$' --output=json | python3 -c '
import json, sys
files = json.load(sys.stdin).items()
begun = [int(name[-16:-8], 16) for name, file in files if name.endswith(".history") and file["time"] <= int(sys.argv[1])]
print(max(begun, default="current"))' "$(date -d "$1" +%s)"
}

# usage: check_ancestry TARGET    Fails unless the timeline to recover branched off after the chosen backup.
check_ancestry() {
  local timeline own branch stop
  ! is_backup "$1" || return 0
  timeline=$(timeline_at "${1:-tomorrow}")
  own=$(field backup-archive-stop "$chosen")
  own=$((16#${own:0:8}))
  [[ $timeline != current && $timeline -gt $own ]] || return 0
  branch=$(as_postgres pgbackrest --config="$backup_config" --repo="$repository_number" \
    repo-get "archive/$stanza/$version-${chosen_cluster%%=*}/$(printf %08X "$timeline").history" | awk -v own="$own" '$1 == own { print $2 }')
  stop=$(field backup-lsn-stop "$chosen")
  if [ -z "$branch" ] || is_before "$branch" "${stop:-0/0}"; then
    die "Timeline $timeline does not continue the backup $chosen_label. Choose another time, or restore that backup alone with --with backup=$chosen_label."
  fi
}

# usage: recover DIRECTORY TARGET
# Leaves a promoted server running on a private socket, so that no client sees it before Patroni does.
recover() {
  local timeline
  choose_backup "$2"
  recovery_options "$2"
  save_manifest "$2"
  if is_time "$2"; then
    timeline=$(timeline_at "$2")
    options+=(--target-timeline="$timeline")
  fi
  rm -rf --one-file-system "$1"
  install -d -o postgres -g postgres -m 700 "$1"
  backrest --pg1-path="$1" "${options[@]}" restore
  if [ -n "$wal" ]; then
    detach_wal
    link_wal "$1"
  fi
  # Even after a clean shutdown, the last checkpoint is in a segment that was never archived.
  copy_unarchived_wal "$1"
  reserve_timelines "$1" "$2"
  rm -f "$1/standby.signal"
  echo 'local all postgres peer' | as_postgres tee "$1/recovery-hba.conf" >/dev/null
  # Patroni's own file names the settings of the member that took the backup.
  printf "include '%s'\n" "$config"/{postgresql,shared}.conf | as_postgres tee "$1/postgresql.conf" >/dev/null
  private="host=$1 dbname=postgres"
  # Only the real data directory can archive, so the new timeline's files wait until Patroni starts the server there.
  as_postgres "$bin/pg_ctl" -s -D "$1" -l "$1/recovery.log" -W start \
    -o "-p $port -k $1 --listen-addresses= --hba-file=$1/recovery-hba.conf --hot-standby=off --ssl=off --archive-command= --logging-collector=off --log-destination=stderr"
  until [ "$(sql 'SELECT pg_is_in_recovery()' "$private" 2>/dev/null)" = f ]; do
    sleep 2
    as_postgres "$bin/pg_ctl" -s -D "$1" status >/dev/null || die "$(tail -n 15 "$1/recovery.log")"
  done
  release_timelines "$1"
}

# usage: restore TARGET keep|discard
restore() {
  local directory replayed gap=''
  ! has_data || die "$data has data again. Release the locks of this restore (controller locks), and start a new one."
  directory=$(realpath -m "$data")
  read_replaced
  recover "$directory.new" "$1"
  for setting in recovery_target{,_time,_action,_timeline} restore_command; do sql "ALTER SYSTEM RESET $setting" "$private"; done
  replayed=$(sql 'SELECT pg_last_wal_replay_lsn()' "$private")
  as_postgres "$bin/pg_ctl" -s -D "$directory.new" -m fast stop
  if [ -z "$1" ] && [ "$2" = keep ]; then gap=$(find_gap "$aside" "$directory.new" "$replayed"); fi
  [ -z "$gap" ] || die "$gap"
  rm "$directory.new"/recovery{.log,-hba.conf}
  seed_config "$directory.new"
  for _ in {1..60}; do
    # etcd must forget the old leader and its synchronous replica, or this member could not be promoted.
    if printf '%s\nYes I am aware\n' "$use" | ctl remove "$use"; then mv -T "$directory.new" "$directory" && return; fi
    sleep 1
  done
  die "Cannot remove the state of $use from etcd."
}

# This member may have been ahead of the recovering member.
require_previous_changes() {
  local restored gap
  restored=$(sql 'SELECT system_identifier, pg_current_wal_lsn() FROM pg_control_system()' "service=$use dbname=postgres")
  [ -n "$aside" ] && [ "$(control_value "$aside" 'Database system identifier')" = "${restored%|*}" ] || return 0
  gap=$(find_gap "$aside" "$aside" "${restored#*|}")
  [ -z "$gap" ] || die "$gap"
}

# usage: make_standby DIRECTORY
# A fresh copy looks like a crashed primary. Patroni would recover it in single-user mode, and its WAL would diverge.
make_standby() {
  as_postgres touch "$1/standby.signal"
  as_postgres "$bin/pg_ctl" -s -D "$1" -l "$1/recovery.log" -t 43200 start \
    -o "-k $1 --listen-addresses= --hot-standby=on --ssl=off --logging-collector=off --log-destination=stderr" ||
    die "$(tail -n 15 "$1/recovery.log")"
  as_postgres "$bin/pg_ctl" -s -D "$1" -t 3600 -m fast stop
  rm "$1"/{recovery.log,postmaster.opts}
}

# usage: prepare_replica TARGET keep|discard PRIMARY-ADDRESS
prepare_replica() {
  local directory
  read_replaced
  if [ -z "$1" ] && [ "$2" = keep ]; then require_previous_changes; fi
  # Patroni's own copy would put the WAL on the disk of the data.
  [ -n "$wal" ] && ! has_data || return 0
  directory=$(realpath -m "$data")
  rm -rf --one-file-system "$directory.new"
  install -d -o postgres -g postgres -m 700 "$directory.new"
  as_postgres "$bin/pg_basebackup" --no-password --checkpoint=fast -D "$directory.new" -d "service=$use host=$3 target_session_attrs=any"
  make_standby "$directory.new"
  detach_wal
  link_wal "$directory.new"
  mv -T "$directory.new" "$directory"
}
