#!/bin/bash
# usage: patroni USE VERSION PORT DATA TASK [ARGUMENT…]
# shellcheck disable=SC2034 # The other parts of the program use these variables too.
set -eu -o pipefail
use=$1 version=$2 port=$3 data=$4 task=$5
shift 5
bin=/usr/lib/postgresql/$version/bin
config=/etc/patroni
data_set=patroni
backup_config=/etc/pgbackrest/rolecall-$use.conf
stanza=$(print_stanza)
# Exists on the member that restores, until it has recovered.
restoring=$data.restoring
# Until the restore has been verified, describes the previous data.
replaced=$data.replaced
cd /

# usage: sql QUERY [CONNECTION]
sql() { as_postgres "$bin/psql" -XAtq -v ON_ERROR_STOP=1 -p "$port" -d "${2:-postgres}" <<<"$1"; }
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
  as_postgres "$bin/pg_ctl" -s -D "$scratch/data" -l "$scratch/log" -o "${options//$'\n'/ }" start || die "$(cat "$scratch/log")"
  as_postgres "$bin/pg_ctl" -s -D "$scratch/data" -m immediate stop
}

# Patroni publishes this file if etcd has no configuration. The first member is alone, so it must not wait for a replica.
seed_config() {
  sed 's/"synchronous_mode_strict": true/"synchronous_mode_strict": false/' "$config/dynamic.json" |
    as_postgres tee "$1/patroni.dynamic.json" >/dev/null
}

create() {
  local directory
  directory=$(realpath -m "$data")
  rm -rf --one-file-system "$directory.new"
  install -d -o postgres -g postgres -m 700 "$directory.new"
  as_postgres "$bin/initdb" --data-checksums --locale=C.UTF-8 --auth-local=peer --auth-host=reject "$directory.new"
  seed_config "$directory.new"
  mv -T "$directory.new" "$directory"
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
  ! compare_config pause || die "Patroni is paused. First run on a member: patronictl -c $config/config.yml resume"
  ctl edit-config --force --quiet --replace "$config/dynamic.json"
}

# Waits until the member serves. Copying the data from the primary can take hours.
await_member() {
  until sql 'SELECT 1' >/dev/null 2>&1 && sql 'SELECT 1' "service=$use dbname=postgres" >/dev/null 2>&1; do
    # A copy that fails at once is retried forever, and must not count as progress.
    if pgrep -u postgres --older 10 -x pg_basebackup >/dev/null; then SECONDS=0; fi
    [ "$SECONDS" -lt 300 ] || die "$(journalctl -u patroni -n 15 -o cat --no-pager)"
    sleep 1
  done
  touch "$config/was-member"
}

# usage: is_replicating MEMBER
# Patroni calls a replica healthy even if the WAL that it needs is gone, so this queries the primary.
is_replicating() {
  is_primary ||
    [ -n "$(sql "SELECT 1 FROM pg_stat_replication WHERE application_name = '$1'::name AND state = 'streaming'" "service=$use dbname=postgres")" ]
}

# usage: renew_slot SLOT
# Patroni keeps a permanent slot that has exceeded max_slot_wal_keep_size, and PostgreSQL 18 does not stream from it.
renew_slot() {
  sql "SELECT pg_drop_replication_slot(slot_name), pg_create_physical_replication_slot(slot_name, true)
    FROM pg_replication_slots WHERE slot_name = '$1' AND wal_status = 'lost' AND NOT active" "service=$use dbname=postgres"
}

# usage: await_replication MEMBER SLOT
await_replication() {
  local position previous=''
  until is_replicating "$1" 2>/dev/null; do
    renew_slot "$2" 2>/dev/null || true
    position=$(print_position 2>/dev/null) || position=$previous
    [ "$position" = "$previous" ] || SECONDS=0
    previous=$position
    [ "$SECONDS" -lt 90 ] || die "$(journalctl -u patroni -n 8 -o cat --no-pager)
$1 does not catch up with the primary. If the WAL that it needs is gone, run on a member: patronictl -c $config/config.yml reinit $use $1"
    sleep 1
  done
}

verify_settings() {
  local problems
  problems=$(sql "SELECT name || ' is not in effect: ' || coalesce(error, 'ALTER SYSTEM overrides it') FROM pg_file_settings
    WHERE sourcefile ~ '^$config/' AND NOT applied")
  [ -z "$problems" ] || die "$problems"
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
  die 'This member is still the primary.'
}
is_replica() { [ -e "$data/standby.signal" ] || ! "$bin/pg_isready" -q -p "$port" -U postgres; }

# A replica keeps a higher limit, such as max_connections, until the primary has been restarted with the lower one.
has_pending_restart() {
  local members
  members=$(ctl list --format json) || die 'Cannot list the members.'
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
  die 'A member still needs a restart. See patronictl list.'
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

has_backup() { has_stanza && [ -n "$(newest stop)" ]; }

# usage: backup TYPE [OPTION…]
backup() {
  local recovering
  recovering=$(sql 'SELECT pg_is_in_recovery()')
  if [ "$recovering" != f ]; then
    report_holds
    return
  fi
  require_owner
  has_stanza || backrest stanza-create
  take_backup "$@"
}

# `unless-blank TASK` skips a step of a restore on a new host.
if [ "$task" = unless-blank ]; then
  [ -e "$config/dynamic.json" ] || has_data || exit 0
  task=$1
  shift
fi

case $task in
  validate) validate "$@" ;;
  create) create ;;
  has-data)
    has_data
    # Plans see a read-only file system, on which even `test -w` counts as an attempt to write.
    if [[ $(findmnt -nro VFS-OPTIONS -T "${data%/*}" | tail -n 1) != ro* ]]; then
      record_progress || warn check_skipped "cannot write $(progress_file), so an old copy of the data may go unnoticed"
    fi
    ;;
  identity | position | counts) "print_$task" ;;
  record-volumes) record_volumes ;;
  may-rejoin)
    [ "$1" = lost ] || die 'only a member without data may copy the primary'
    require_volumes
    ;;
  knows-disks) has_recorded_volumes && { ! has_data || [ "$(stat -Lc %U "$data")" = postgres ]; } ;;
  adopt-disks)
    record_volumes
    reclaim_data
    ;;
  is-replicating) is_replicating "$1" ;;
  await-replication) await_replication "$@" ;;
  # Health checks report a cluster without a primary.
  renew-slot) ! sql '' "service=$use dbname=postgres" 2>/dev/null || renew_slot "$1" ;;
  is-published) compare_config ;;
  publish) publish ;;
  await-member) await_member ;;
  is-serving) [ -e "$config/was-member" ] && sql 'SELECT 1' "service=$use dbname=postgres" && sql 'SELECT 1' ;;
  verify-settings) verify_settings ;;
  reload) systemctl reload patroni && as_postgres "$bin/pg_ctl" -s -D "$data" reload ;;
  reload-access) ! as_postgres "$bin/pg_ctl" -s -D "$data" status >/dev/null 2>&1 || as_postgres "$bin/pg_ctl" -s -D "$data" reload ;;
  is-replica) is_replica ;;
  hand-over) hand_over ;;
  is-settled) compare_config && ! has_pending_restart ;;
  finish-settings) finish_settings ;;
  is-read-only) statements=$(write_access "$@") && [ -z "$statements" ] ;;
  revoke-write) sql "$(write_access "$@")" "service=$use dbname=$2" ;;
  backup) backup "$@" ;;
  backup-primary) { is_primary || die 'This member is no longer the primary. Try again.'; } && backup "$@" ;;
  first-backup) [ -e "$data/standby.signal" ] || take_listed_backup ;;
  may-back-up) [ ! -e "$data/standby.signal" ] || exit 10 ;;
  # The members share the repository, so only the primary lists it.
  list-copies) [ -e "$data/standby.signal" ] || list_copies ;;
  has-backup) has_backup ;;
  needs-no-backup) [ -e "$data/standby.signal" ] || has_backup ;;
  check-restore) check_restore "$@" ;;
  archive) archive_everything "$@" ;;
  set-aside) set_aside ;;
  restore) restore "$1" "$2" ;;
  check-and-restore)
    check_restore "$1" "$2" recovers
    restore "$1" "$2"
    ;;
  prepare-replica) prepare_replica "$@" ;;
  release) rm -f "$restoring" ;;
  verify-replaced) verify_replaced && rm -f "$replaced" ;;
  count-rows)
    compare_with_backup "$1"
    rm -f "$data.manifest"
    ;;
  *) exit 64 ;;
esac
