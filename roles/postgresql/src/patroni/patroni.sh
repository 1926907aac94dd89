#!/bin/bash
# usage: patroni USE VERSION PORT DATA TASK [ARGUMENT…]
set -eu -o pipefail
use=$1 version=$2 port=$3 data=$4 task=$5
shift 5
bin=/usr/lib/postgresql/$version/bin
config=/etc/patroni
backup_config=/etc/pgbackrest/rolecall-$use.conf
# Exists on the member that restores, until it has recovered.
restoring=$data.restoring
# Until the restore has been verified, has the previous data's identity and its new path.
replaced=$data.replaced
cd /

fail() {
  echo "$1" >&2
  exit 1
}
as_postgres() { if [ "$(id -u)" = 0 ]; then runuser -u postgres -- "$@"; else "$@"; fi; }
# usage: sql QUERY [CONNECTION]
sql() { as_postgres "$bin/psql" -XAtq -v ON_ERROR_STOP=1 -p "$port" -d "${2:-postgres}" <<<"$1"; }
backrest() { as_postgres pgbackrest --config="$backup_config" --stanza="$use" "$@"; }
ctl() { patronictl --config-file "$config/config.yml" "$@"; }
is_primary() { [ "$(sql 'SELECT pg_is_in_recovery()')" = f ]; }
has_data() { [ -s "$data/global/pg_control" ]; }

# usage: validate NAME CANDIDATE
# Starts an empty server with this file. The real one would fail only after it has been stopped.
validate() {
  local options
  scratch=$(mktemp -d)
  trap 'rm -rf "$scratch"' EXIT
  chown postgres "$scratch"
  as_postgres "$bin/initdb" --no-sync --auth=trust --locale=C "$scratch/data" >/dev/null
  install -o postgres -m 600 "$2" "$scratch/data/$1"
  options="-k $scratch --listen-addresses= --shared-buffers=16MB --huge-pages=off --archive-command=false --logging-collector=off --log-destination=stderr
    --ssl=on --ssl-ca-file=$config/ca.crt --ssl-cert-file=$config/member.crt --ssl-key-file=$config/member.key"
  as_postgres "$bin/pg_ctl" -s -D "$scratch/data" -l "$scratch/log" -o "${options//$'\n'/ }" start || fail "$(cat "$scratch/log")"
  as_postgres "$bin/pg_ctl" -s -D "$scratch/data" -m immediate stop
}

# Patroni publishes this file if etcd has no configuration. The first member is alone, so it must not wait for a replica.
seed_config() {
  sed 's/"synchronous_mode_strict": true/"synchronous_mode_strict": false/' "$config/dynamic.json" |
    as_postgres tee "$1/patroni.dynamic.json" >/dev/null
}

create() {
  rm -rf --one-file-system "$data.new"
  as_postgres "$bin/initdb" --data-checksums --locale=C.UTF-8 --auth-local=peer --auth-host=reject "$data.new"
  seed_config "$data.new"
  mv -T "$data.new" "$data"
}

# usage: compare_config [pause]
# Exits with 0 if etcd has the site's configuration, or with "pause", if an operator has paused Patroni.
compare_config() {
  ctl show-config | python3 -c '
import json, sys, yaml
actual = yaml.safe_load(sys.stdin) or {}
paused = actual.pop("pause", False)
sys.exit(not (paused if len(sys.argv) > 2 else actual == json.load(open(sys.argv[1]))))' "$config/dynamic.json" "$@"
}

publish() {
  ! compare_config pause || fail 'Patroni is paused. Run patronictl resume first.'
  ctl edit-config --force --quiet --replace "$config/dynamic.json"
}

# Waits until the member serves. Copying the data from the primary can take hours.
await_member() {
  until sql 'SELECT 1' >/dev/null 2>&1 && sql 'SELECT 1' "service=$use dbname=postgres" >/dev/null 2>&1; do
    if pgrep -u postgres -x pg_basebackup >/dev/null; then SECONDS=0; fi
    [ "$SECONDS" -lt 300 ] || fail "$(journalctl -u patroni -n 15 -o cat --no-pager)"
    sleep 1
  done
  touch "$config/was-member"
}

verify_settings() {
  local problems
  problems=$(sql "SELECT name || ' is not in effect: ' || coalesce(error, 'ALTER SYSTEM overrides it') FROM pg_file_settings
    WHERE sourcefile ~ '^$config/' AND NOT applied")
  [ -z "$problems" ] || fail "$problems"
}

hand_over() {
  local candidate members
  # Subscribers and pg_receivewal stream too, but cannot take over.
  members=$(ctl list --format tsv | cut -f 2 | paste -sd ,)
  candidate=$(sql "SELECT application_name FROM pg_stat_replication WHERE state = 'streaming' AND application_name = ANY ('{$members}')
    ORDER BY sync_state = 'sync' DESC, flush_lsn DESC LIMIT 1")
  if [ -z "$candidate" ] && [ -n "${ROLECALL_ALLOW_DOWNTIME:-}" ]; then return; fi
  ctl switchover --force --candidate "${candidate:?no replica is ready to take over}"
  for _ in {1..60}; do
    if is_replica; then return; fi
    sleep 1
  done
  fail 'This member is still the primary.'
}
is_replica() { [ -e "$data/standby.signal" ] || ! "$bin/pg_isready" -q -p "$port" -U postgres; }

# A replica keeps a higher limit, such as max_connections, until the primary has been restarted with the lower one.
has_pending_restart() {
  local members
  members=$(ctl list --format json) || fail 'Cannot list the members.'
  grep -q '"Pending restart": "\*"' <<<"$members"
}
finish_settings() {
  compare_config || publish
  sleep 5
  for role in primary replica; do
    if has_pending_restart; then ctl restart --force --pending --role "$role" "$use" && sleep 5; fi
  done
  # patronictl exits with 0 even if a restart fails.
  for _ in {1..15}; do
    has_pending_restart || return 0
    sleep 2
  done
  fail 'A member still needs a restart. See patronictl list.'
}

# Grants outlive the member that declared them, so taking `write` away needs a statement of its own.
# usage: write_access USER DATABASE
write_access() {
  sql "SELECT format('REVOKE INSERT, UPDATE, DELETE ON %s FROM %I;', c.oid::regclass, '$1') FROM pg_class c, aclexplode(relacl) a
      WHERE relnamespace = 'public'::regnamespace AND a.grantee = '\"$1\"'::regrole AND a.grantee <> relowner
        AND privilege_type IN ('INSERT', 'UPDATE', 'DELETE')
    UNION SELECT format('ALTER DEFAULT PRIVILEGES FOR ROLE %s IN SCHEMA public REVOKE INSERT, UPDATE, DELETE ON TABLES FROM %I;',
      defaclrole::regrole, '$1') FROM pg_default_acl, aclexplode(defaclacl) a
      WHERE defaclnamespace = 'public'::regnamespace AND defaclobjtype = 'r' AND a.grantee = '\"$1\"'::regrole
        AND privilege_type IN ('INSERT', 'UPDATE', 'DELETE')" "service=$use dbname=$2"
}

newest() { backrest --output=json info | grep -oE "\"$1\":[0-9]+" | sed -n '$s/.*://p'; }
has_stanza() { [ "$(newest system-id)" = "$("$bin/pg_controldata" "$data" | awk '/system identifier/ { print $NF }')" ]; }

# usage: backup TYPE [OPTION…]
backup() {
  local recovering
  recovering=$(sql 'SELECT pg_is_in_recovery()')
  [ "$recovering" = f ] || return 0
  has_stanza || backrest stanza-create
  backrest --log-level-console=info --type="$1" "${@:2}" backup
}

# A recovery only ends at a time if a later transaction is in the archive.
archive_everything() {
  local way_out='To restore without them, add --with unarchived=discard.'
  is_primary 2>/dev/null || fail "$use has no primary that could archive its latest changes. Start a member. $way_out"
  sql 'SET synchronous_commit = local; SELECT txid_current()' >/dev/null
  backrest check || fail "The latest changes could not be archived. Repair the archive. $way_out"
}

set_aside() {
  local aside
  touch "$restoring"
  systemctl stop patroni
  if [ -e "$data/postmaster.pid" ]; then as_postgres "$bin/pg_ctl" -s -D "$data" -m fast stop || true; fi
  aside=$data.before-restore-$(date +%Y%m%dT%H%M%S)
  if [ -e "$data" ]; then
    printf '%s\n' "$(identity_of "$data")" "$aside" >"$replaced"
    mv -T "$data" "$aside"
    echo "The previous data is in $aside."
  fi
  rolecall-guard-patroni reset
}

# usage: timeline_at TIME
# Every promotion starts a timeline and archives its history file. The latest timeline may come from a later restore.
timeline_at() {
  as_postgres pgbackrest --config="$backup_config" repo-ls "archive/$use" --recurse --filter='\.history$' --output=json | python3 -c '
import json, sys
files = json.load(sys.stdin).items()
begun = [int(name[-16:-8], 16) for name, file in files if name.endswith(".history") and file["time"] <= int(sys.argv[1])]
print(max(begun, default="current"))' "$(date -d "$1" +%s)"
}

# usage: recover DIRECTORY TIME
# Leaves a promoted server running on a private socket, so that no client sees it before Patroni does.
recover() {
  local target=() timeline
  if [ -n "$2" ]; then
    timeline=$(timeline_at "$2")
    target=(--type=time --target="$2" --target-action=promote --target-timeline="$timeline")
  fi
  rm -rf --one-file-system "$1"
  install -d -o postgres -g postgres -m 700 "$1"
  backrest --log-level-console=info --pg1-path="$1" "${target[@]}" restore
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
    as_postgres "$bin/pg_ctl" -s -D "$1" status >/dev/null || fail "$(tail -n 15 "$1/recovery.log")"
  done
}

# usage: restore TIME keep|discard
restore() {
  local replayed gap=''
  ! has_data || fail "$data has data again. Release the locks of this restore (controller locks), and start a new one."
  recover "$data.new" "$1"
  for setting in recovery_target_time recovery_target_{action,timeline} restore_command; do sql "ALTER SYSTEM RESET $setting" "$private"; done
  replayed=$(sql 'SELECT pg_last_wal_replay_lsn()' "$private")
  as_postgres "$bin/pg_ctl" -s -D "$data.new" -m fast stop
  if [ -z "$1" ] && [ "$2" = keep ]; then gap=$(find_gap "$(sed -n 2p "$replaced" 2>/dev/null)" "$data.new" "$replayed"); fi
  [ -z "$gap" ] || fail "$gap"
  rm "$data.new"/recovery{.log,-hba.conf}
  seed_config "$data.new"
  for _ in {1..60}; do
    # etcd must forget the old leader and its synchronous replica, or this member could not be promoted.
    if printf '%s\nYes I am aware\n' "$use" | ctl remove "$use"; then mv -T "$data.new" "$data" && return; fi
    sleep 1
  done
  fail "Cannot remove the state of $use from etcd."
}

count_rows() {
  local database
  sql 'SELECT datname FROM pg_database WHERE datallowconn' "service=$use dbname=postgres" | while read -r database; do
    PGDATABASE=$database sql "SELECT 'SELECT count(*) FROM ONLY ' || oid::regclass FROM pg_class WHERE relkind = 'r' AND relpersistence = 'p'
      AND relnamespace NOT IN ('pg_catalog'::regnamespace, 'information_schema'::regnamespace) \\gexec" "service=$use"
  done | awk '{ rows += $1 } END { printf "restore verified: %.0f rows in %d tables\n", rows, NR }'
}

case $task in
validate) validate "$@" ;;
create) create ;;
has-data) has_data ;;
is-published) compare_config ;;
publish) publish ;;
await-member) await_member ;;
is-serving) [ -e "$config/was-member" ] && sql 'SELECT 1' "service=$use dbname=postgres" && sql 'SELECT 1' ;;
verify-settings) verify_settings ;;
reload) systemctl reload patroni && as_postgres "$bin/pg_ctl" -s -D "$data" reload ;;
is-replica) is_replica ;;
hand-over) hand_over ;;
is-settled) compare_config && ! has_pending_restart ;;
finish-settings) finish_settings ;;
is-read-only) statements=$(write_access "$@") && [ -z "$statements" ] ;;
revoke-write) sql "$(write_access "$@")" "service=$use dbname=$2" ;;
backup) backup "$@" ;;
backup-primary) { is_primary || fail 'This member is no longer the primary. Try again.'; } && backup "$@" ;;
has-backup) has_stanza && [ -n "$(newest stop)" ] ;;
archive) archive_everything ;;
set-aside) set_aside ;;
restore) restore "$1" "$2" ;;
release) rm -f "$restoring" ;;
verify-replaced) verify_replaced && rm -f "$replaced" ;;
count-rows) count_rows ;;
*) exit 64 ;;
esac
