#!/bin/bash
# Describes a cluster's data. The files of this directory are installed in front of postgresql.sh and patroni.sh, which set
# their variables.
# shellcheck disable=SC2154
shopt -s inherit_errexit

# Exact counts read at most this much of each database, smallest tables first. The planner's estimates cover the rest.
EXACT_COUNT_BYTES=1073741824

# usage: warn CODE MESSAGE [HINT]
warn() { echo "warning: $2${3:+ [hint: $3]} [code: $1]" >&2; }
as_postgres() { if [ "$(id -u)" = 0 ]; then runuser -u postgres -- "$@"; else "$@"; fi; }

# usage: sql_in DATABASE QUERY
sql_in() { as_postgres env PGDATABASE="$1" "$bin/psql" -XAtqw -v ON_ERROR_STOP=1 -p "$port" <<<"$2"; }

# usage: guard TASK
# Succeeds on a host that has no start guard yet.
guard() {
  local program=/usr/local/sbin/rolecall-guard-$data_set
  [ -e "$program" ] || return 0
  # The guard of 0.2.0 only has `check`.
  if [ "$1" = intact ] && ! grep -q '^intact()' "$program"; then set -- check; fi
  "$program" "$1"
}
data_program() { "/usr/local/sbin/rolecall-data-$data_set" "$@"; }

# usage: control_value DIRECTORY NAME
# pg_controldata exits with 0 even if the file is damaged.
control_value() {
  local values
  values=$(LC_ALL=C "$bin/pg_controldata" "$1" 2>&1) && ! grep -qi 'CRC checksum does not match' <<<"$values" || return
  sed -n "s/^$2: *//p" <<<"$values"
}

print_identity() { control_value "$data" 'Database system identifier'; }

print_position() {
  sql_in postgres "SELECT CASE WHEN pg_is_in_recovery() THEN pg_last_wal_replay_lsn() ELSE pg_current_wal_lsn() END - '0/0'"
}

# Commits an empty transaction, and prints its id. A recovery only ends at a time if the WAL has a later transaction.
commit_marker() { sql_in postgres 'SET synchronous_commit = local; SELECT txid_current()'; }

# Links are not resolved, so that the start guard notices when one leads to other data.
print_paths() {
  local path
  printf '%s\n' "$data" "$data/pg_wal"
  for path in "$data"/pg_tblspc/*; do
    [ ! -L "$path" ] || echo "$path"
  done
}

# A tablespace that has only ever had temporary files may be on a disk that is blank after each boot.
print_guarded_paths() {
  local path
  print_paths | while read -r path; do
    if [[ $path != "$data"/pg_tblspc/* || -e $path/.rolecall-member ]] || grep -qsxF "$path" "/var/lib/rolecall-guard/$data_set" ||
      [ -n "$(find "$path/" -mindepth 3 -maxdepth 3 -name '[0-9]*' -print -quit 2>/dev/null)" ]; then
      echo "$path"
    fi
  done
}

# Prints the path, or else its nearest ancestor that exists, with links resolved.
existing_part() {
  local path
  path=$(realpath -m "$1")
  until [ -e "$path" ]; do
    path=$(dirname "$path")
  done
  echo "$path"
}
mount_of() { findmnt --noheadings --first-only --output TARGET --target "$(existing_part "$1")"; }

# A reinstalled system may give postgres another user id than its old disks have.
reclaim() {
  local path
  for path in "$@"; do
    [[ -e $path && $(stat -Lc %U "$path") != postgres ]] || continue
    # A network file system may map the owner to another name.
    ! as_postgres test -w "$path" || continue
    chown -R --from="$(stat -Lc %u "$path")" postgres:postgres "$path/"
  done
}

reclaim_data() {
  local paths
  mapfile -t paths < <(print_paths)
  reclaim "${paths[@]}"
}

# An interrupted DROP DATABASE leaves the limit -2.
list_databases() { sql_in postgres 'SELECT datname FROM pg_database WHERE datallowconn AND datconnlimit <> -2 ORDER BY 1'; }

PLAIN_SESSION='SET role = none; SET search_path = pg_catalog; SET statement_timeout = 0;'
USER_TABLES="pg_catalog.pg_class WHERE relkind = 'r' AND relpersistence = 'p'
  AND relnamespace NOT IN ('pg_catalog'::regnamespace, 'information_schema'::regnamespace)"

# A table that is locked or dropped concurrently must not fail the backup. Each commit releases a lock.
count_database() {
  sql_in "$1" "$PLAIN_SESSION SET lock_timeout = '1s';
    DO \$\$ DECLARE relation record; counted bigint; total bigint := 0; BEGIN
      FOR relation IN SELECT oid, reltuples, 8192 * sum(relpages) OVER (ORDER BY relpages, oid) AS bytes FROM $USER_TABLES LOOP
        counted := greatest(relation.reltuples, 0);
        BEGIN
          IF relation.bytes <= $EXACT_COUNT_BYTES THEN
            EXECUTE 'SELECT count(*) FROM ONLY ' || relation.oid::regclass INTO counted;
          END IF;
        EXCEPTION WHEN OTHERS THEN
          RAISE WARNING 'the rows of % are estimated: %', relation.oid::regclass, SQLERRM;
        END;
        total := total + counted;
        COMMIT;
      END LOOP;
      PERFORM set_config('rolecall.rows', total::text, false);
    END \$\$;
    SELECT current_database() || '.rows ' || current_setting('rolecall.rows');
    SELECT current_database() || '.tables ' || count(*) FROM $USER_TABLES;"
}

print_counts() {
  local database
  list_databases | while IFS= read -r database; do
    count_database "$database" || warn backup_not_counted "The database $database could not be counted."
  done
}

# Prints the first unlogged tables on one line. pgBackRest omits their contents.
list_unlogged_tables() {
  local database
  list_databases | while IFS= read -r database; do
    sql_in "$database" "$PLAIN_SESSION SELECT current_database() || '.' || oid::regclass FROM pg_class WHERE relkind = 'r' AND relpersistence = 'u'" ||
      warn check_skipped "The database $database could not be checked for unlogged tables."
  done | awk 'NR <= 5 { printf "%s%s", (NR > 1 ? ", " : ""), $0 } END { if (NR > 5) printf " and %d more", NR - 5 }'
}

# Prints a value that changes with every transaction that writes, or nothing if some counts may be estimates.
exact_state() {
  sql_in postgres "SELECT pg_current_snapshot() FROM pg_database HAVING max(pg_database_size(oid)) <= $EXACT_COUNT_BYTES"
}

# Reads every table, which also verifies the checksums of its pages.
read_every_table() {
  local database
  list_databases | while IFS= read -r database; do
    sql_in "$database" "$PLAIN_SESSION SELECT 'SELECT count(*) FROM ONLY ' || oid::regclass FROM $USER_TABLES \\gexec"
  done | awk '{ rows += $1 } END { printf "%.0f rows in %d tables\n", rows, NR }'
}
