#!/bin/bash
# usage: postgresql USE VERSION CLUSTER PORT DATA TASK [ARGUMENT…]
# shellcheck disable=SC2034 # restore.sh uses these variables too.
set -eu -o pipefail
# The sync of uutils flushes every disk and ignores write errors.
if command -v gnusync >/dev/null; then sync() { gnusync "$@"; }; fi
use=$1 version=$2 cluster=$3 port=$4 data=$5 task=$6
shift 6
bin=/usr/lib/postgresql/$version/bin
config=/etc/postgresql/$version/$cluster
backup_config=/etc/pgbackrest/rolecall-$use.conf
unit=postgresql@$version-$cluster
# As in data.ts.
data_set=postgresql-${use:0:37}
[ "$use" != postgresql ] || data_set=postgresql
# Exists from the start of a restore until the server has recovered.
restoring=$data.restoring
# Until the restore has been verified, describes the previous data.
replaced=$data.replaced
# Until then, has the target of the last recovery, and a message if changes are missing.
outcome=$data.recovered
cd /

sql() { sql_in postgres "$1"; }

# An apply validates several files, and initdb takes most of that time, so this keeps a copy of its result. The copy is
# not synced, and therefore counts only until the next boot.
create_scratch_cluster() {
  local cache=/var/cache/rolecall-postgresql copy
  copy=$cache/$(stat -c %i-%Z "$bin/postgres")-$(</proc/sys/kernel/random/boot_id).tar
  if [ -f "$copy" ] && as_postgres tar -xp -C "$scratch" <"$copy"; then return; fi
  rm -rf "$scratch/data"
  as_postgres "$bin/initdb" --no-sync --auth=trust --locale=C "$scratch/data" >/dev/null
  { rm -rf "$cache" && mkdir -m 700 "$cache" && as_postgres tar -c -C "$scratch" data >"$copy.$$" && mv "$copy.$$" "$copy"; } ||
    rm -f "$copy.$$"
}

# usage: validate hba|conf.d/NAME CANDIDATE
# Starts an empty server with this configuration. The real one would fail only after it has been stopped.
validate() {
  local options
  scratch=$(mktemp -d)
  trap 'rm -rf "$scratch"' EXIT
  chown postgres "$scratch"
  cp -aL "$config" "$scratch/config"
  if [ "$1" = hba ]; then set -- pg_hba.conf "$2"; fi
  install -o postgres -m 600 "$2" "$scratch/config/$1"
  create_scratch_cluster
  options="--config-file=$scratch/config/postgresql.conf --data-directory=$scratch/data -k $scratch --listen-addresses=
    --external-pid-file=$scratch/pid --shared-buffers=16MB --huge-pages=off --archive-command=false --logging-collector=off
    --log-destination=stderr"
  if [ "$1" = pg_hba.conf ]; then options+=" --hba-file=$scratch/config/pg_hba.conf"; fi
  if [ "$version" -ge 15 ]; then options+=' --archive-library='; else options+=' --stats-temp-directory=pg_stat_tmp'; fi
  as_postgres "$bin/pg_ctl" -s -D "$scratch/data" -l "$scratch/log" -o "${options//$'\n'/ }" start || fail "$(cat "$scratch/log")"
  as_postgres "$bin/pg_ctl" -s -D "$scratch/data" -m immediate stop
}

verify_settings() {
  local problems
  problems=$(sql "SELECT name || ' is not in effect: ' || coalesce(error, 'ALTER SYSTEM or a later line overrides it')
    FROM pg_file_settings WHERE sourcefile ~ '/zz-rolecall' AND NOT applied;
    SELECT '$config/postgresql.conf does not include conf.d' WHERE $1 > 0
      AND NOT EXISTS (SELECT FROM pg_file_settings WHERE sourcefile ~ '/zz-rolecall');")
  [ -z "$problems" ] || fail "$problems"
}

# The first matching rule wins, so the role's rules have no effect behind a hand-made `reject` that covers them.
verify_rules() {
  local file lines problems
  file=$(sql 'SHOW hba_file')
  lines=$(sed -n "/^# BEGIN rolecall $use\$/,/^# END rolecall $use\$/=" "$file" | paste -sd ,)
  [ -n "$lines" ] || return 0
  problems=$(sql "WITH rule AS (SELECT *, row_number() OVER () AS place FROM pg_hba_file_rules WHERE type = 'host')
    SELECT format('%s cannot connect to %s from %s, because line %s rejects it first.',
      own.user_name[1], own.database[1], own.address, first.line_number)
    FROM rule own, LATERAL (SELECT * FROM rule other WHERE other.place < own.place
      AND other.database && (own.database || 'all'::text) AND other.user_name && (own.user_name || 'all'::text)
      AND CASE WHEN other.netmask IS NULL OR own.netmask IS NULL THEN other.address = 'all'
        WHEN family(other.netmask::inet) <> family(own.netmask::inet) THEN false
        ELSE other.netmask::inet <= own.netmask::inet
          AND own.address::inet & other.netmask::inet = other.address::inet & other.netmask::inet END
      ORDER BY other.place LIMIT 1) first
    WHERE own.line_number IN ($lines) AND own.auth_method <> 'reject'
      AND first.auth_method = 'reject' AND first.line_number NOT IN ($lines)")
  [ -z "$problems" ] || fail "$problems In $file, move that line below the block of Rolecall."
}

create() {
  pg_createcluster --locale C.UTF-8 --port "$port" --datadir "$data" "$version" "$cluster" -- --data-checksums
  systemctl daemon-reload
}

# Writes the configuration for data that has outlived its system disk.
adopt() {
  reclaim_data
  if [ -e "$data/postgresql.conf" ]; then
    create
    return
  fi
  # pg_createcluster needs an empty directory. It works on a private configuration, so that a crash leaves no empty cluster.
  scratch=$(mktemp -d)
  trap 'rm -rf "$scratch"' EXIT
  chmod 755 "$scratch"
  PG_CLUSTER_CONF_ROOT=$scratch/etc pg_createcluster --locale C.UTF-8 --port "$port" --datadir "$scratch/data" "$version" "$cluster" -- --no-sync
  sed -i "s|$scratch/data|$data|; s|$scratch/etc|/etc/postgresql|" "$scratch/etc/$version/$cluster/postgresql.conf"
  install -d -o postgres -g postgres "${config%/*}"
  mv -T "$scratch/etc/$version/$cluster" "$config"
  systemctl daemon-reload
}

# pg_createcluster also writes the configuration, but the data will come from a backup.
create_without_data() {
  [ -z "$(ls -A "$data" 2>/dev/null)" ] || fail "$data is not empty. Move it away first."
  create
  touch "$restoring"
  find "$data/" -mindepth 1 -delete
}

# usage: check_upgradable OLD-CONFIG
check_upgradable() {
  local problems
  problems=$(sql "SELECT 'An upgrade would drop the replication slot ' || slot_name FROM pg_replication_slots;
    SELECT 'An upgrade would cut off the replica ' || coalesce(host(client_addr), application_name) FROM pg_stat_replication;
    SELECT 'An upgrade would stop the subscription ' || subname FROM pg_subscription;
    SELECT 'Move ' || setting || ' to $1/pg_hba.conf first' FROM pg_settings WHERE name = 'hba_file' AND setting <> '$1/pg_hba.conf'")
  [ -z "$problems" ] || fail "$problems"
}

# usage: copy_own_files OLD-CONFIG
# pg_upgradecluster leaves these behind. Fails if the new server rejects them, or if they lead it to the old data.
copy_own_files() {
  local found
  cp -a "$1/conf.d" "$1/environment" "$config/" || return
  found=$(as_postgres "$bin/postgres" -C data_directory --config-file="$config/postgresql.conf") || return
  [ "$found" -ef "$data" ] || { echo "Move data_directory from $1/conf.d to postgresql.conf." >&2 && return 1; }
}

# usage: upgrade OLD-VERSION
# The marker has the old start.conf and port, and exists until the copy is complete. Neither server starts at boot until
# then, so the new one has had no clients, and a remainder can be dropped.
upgrade() {
  local old=/etc/postgresql/$1/$cluster marker=$data.upgrading start first_port
  undo() {
    if [ -e "$config" ]; then pg_dropcluster --stop "$version" "$cluster"; fi
    first_port=$(sed -n '1s/^# port //p' "$marker")
    pg_conftool "$1" "$cluster" set port "$first_port"
    sed 1d "$marker" >"$old/start.conf"
    rm -rf --one-file-system "$data" "$marker"
  }
  if [ -e "$marker" ]; then undo "$1"; fi
  [ -z "$(ls -A "$data" 2>/dev/null)" ] || fail "$data is not empty. Move it away first."
  # pg_upgradecluster reads the encoding and the locale from the running server.
  systemctl start "postgresql@$1-$cluster"
  [ "${first_port:-$port}" = "$port" ] || fail "The interrupted upgrade was undone, and the port is $first_port again. Repeat the upgrade."
  check_upgradable "$old"
  [ -d "${data%/*}" ] || install -d -o postgres -g postgres "${data%/*}"
  start=$(cat "$old/start.conf")
  printf '# port %s\n%s\n' "$port" "$start" >"$marker.new"
  sync "$marker.new"
  mv "$marker.new" "$marker"
  echo manual >"$old/start.conf"
  sync "${data%/*}" "$old/start.conf"
  if ! { pg_upgradecluster --method=upgrade --no-start -v "$version" "$1" "$cluster" "$data" && copy_own_files "$old"; }; then
    undo "$1"
    systemctl start "postgresql@$1-$cluster"
    fail "$(tail -qn 10 "/var/log/postgresql/pg_upgradecluster-$1-$version-$cluster".*/{,*/*/,*/*/*/}*.txt 2>/dev/null)
The upgrade failed, and PostgreSQL $1 is running again."
  fi
  sync -f "$data" "$config"
  guard reset
  rm "$marker"
  sync "${data%/*}"
  echo "$start" >"$config/start.conf"
  systemctl daemon-reload
}

# usage: create_stanza may-be-empty|had-data
# After an upgrade or a fresh start, the repository belongs to another cluster. Retention holds its last backup.
create_stanza() {
  local counts
  reclaim_repository
  if ! backrest stanza-create; then
    counts=$(print_counts)
    if [ "$1" = had-data ] && [ -n "$(newest stop)" ] && ! grep -qv ' 0$' <<<"$counts"; then
      fail "$data has no tables, and the backups of $use are from another cluster. Mount the data disk again, run \"controller restore $use --with unarchived=discard\", or add the host to \`replace\` to start without data."
    fi
    backrest stanza-upgrade
  fi
  touch "$backup_config"
}

# usage: mark_end_of_copy REPOSITORY    Makes every time until now restorable from a copy.
mark_end_of_copy() {
  local now id file
  now=$(date -u +%FT%TZ)
  id=$(commit_marker)
  backrest check
  as_postgres mkdir -p "$1/rolecall/$use"
  as_postgres tee "$1/rolecall/$use/last-commit" <<<"$now" >/dev/null
  # If the marker is the only transaction since the backup, the counts are still exact.
  file=$(manifest_store)/.manifests/$(list_backups | sed -n '$s/=.*//p')
  [ ! -e "$file" ] || sed -i "/^note state $id:$id:\$/a note state $((id + 1)):$((id + 1)):" "$file"
}

# usage: pack REPOSITORY ARCHIVE
pack() {
  local manifest
  mark_end_of_copy "$1"
  manifest=$(print_manifest "$(list_backups | tail -n 1)")
  [ -n "$manifest" ] || warn 'The backup has no recorded counts. Apply the site, so that later ones do.'
  install -m 600 -T /dev/stdin "$2.manifest" <<<"${manifest:-note uncounted $(date +%s%N)}"
  # WAL that arrives during the copy is not needed, so tar may find that a directory has changed.
  (umask 077 && as_postgres tar -c -C "$1" {backup,archive,rolecall}/"$use" >"$2") || [ $? = 1 ]
}

case $task in
create)
  if [ -e "$data/PG_VERSION" ]; then
    adopt
  else
    create
    guard reset
  fi
  ;;
paths) print_guarded_paths ;;
identity | position | counts) "print_$task" ;;
create-without-data) create_without_data ;;
validate) validate "$@" ;;
verify-settings)
  verify_settings "$1"
  verify_rules
  ;;
has-stanza) has_stanza ;;
create-stanza) create_stanza "$1" ;;
# Older backups may be followed by a gap in the archive.
has-backup) [ "$(newest stop)" -ge "$(stat -c %Y "$backup_config")" ] 2>/dev/null ;;
backup) take_backup "$@" ;;
pack) pack "$@" ;;
check-restore) check_restore "$@" ;;
set-aside) set_aside "$@" ;;
restored) [ ! -e "$restoring" ] && [ -e "$data/PG_VERSION" ] ;;
restore) restore "$@" ;;
verify-restore) verify_restore "$@" ;;
finish-restore)
  verify_restore "$@"
  compare_with_backup "$1"
  rm -f "$replaced" "$outcome" "$data.manifest"
  ;;
count-rows)
  total=$(read_every_table)
  echo "$1 verified: $total"
  ;;
upgrade) upgrade "$1" ;;
upgraded) [ -e "$config/postgresql.conf" ] && [ ! -e "$data.upgrading" ] ;;
analyze) as_postgres "$bin/vacuumdb" -p "$port" --all --analyze-in-stages ;;
drop-drill)
  systemctl stop "$unit" || true
  if [ -e "$config" ]; then pg_dropcluster "$version" "$cluster"; fi
  rm -rf --one-file-system "$restoring" "$outcome" "$data.manifest" "$1"
  ;;
*) exit 64 ;;
esac
