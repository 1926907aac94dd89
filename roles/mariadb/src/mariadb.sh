#!/bin/bash
# usage: mariadb DATA TASK [ARGUMENT…]
set -eu -o pipefail
data=$(readlink -m "$1") task=$2
shift 2
own=/etc/mysql/mariadb.conf.d/zz-rolecall.cnf
# Exists while the data directory is being exchanged.
restoring=$data.restoring
# Has the inode of the previous data directory, until the restore has been verified.
replaced=$data.replaced
export HOME=/root
cd /

fail() {
  echo "$1" >&2
  exit 1
}
sql() { mariadb "$@" --batch --raw --skip-table --skip-force --skip-column-names --default-character-set=utf8mb4; }

# The server parses its own and its plugins' options before it prints its help.
validate() {
  local output
  scratch=$(mktemp -d)
  trap 'rm -rf "$scratch"' EXIT
  chown mysql "$scratch" 2>/dev/null || true
  output=$(mariadbd --defaults-file="$1" --datadir="$scratch" --skip-log-bin --log-warnings=2 --help --verbose 2>&1 >/dev/null) || fail "$output"
  ! grep -iE "\[ERROR\].*(unknown (variable|option)|value|suffix)|\[Warning\].* option '.*(adjusted|wasn't recognized)" <<<"$output" >&2
}

verify_settings() {
  last_values() { my_print_defaults "$@" --mysqld | awk -F = '{ name = $1; gsub("-", "_", name); last[name] = substr($0, length($1) + 2) }
    END { for (name in last) print substr(name, 3) "=" last[name] }' | sort; }
  local overridden
  overridden=$(comm -23 <(last_values --defaults-file="$own") <(last_values) | cut -d = -f 1 | xargs)
  [ -z "$overridden" ] || fail "Not in effect, because /etc/mysql/my.cnf skips $own or a later file overrides it: $overridden"
}

create() {
  install -d -o mysql -g mysql "$data"
  mariadb-install-db --user=mysql --datadir="$data" --skip-test-db --skip-log-bin
}

# usage: backup FILE
backup() {
  local log
  log=$(umask 077 && { mariadb-backup --backup --stream=xbstream --target-dir=/tmp | zstd -q >"$1.part"; } 2>&1) || {
    rm -f "$1.part"
    fail "$(tail -n 20 <<<"$log")"
  }
  grep -iwE 'warning|error' <<<"$log" >&2 || true
  sync "$1.part"
  mv "$1.part" "$1"
}

# usage: scheduled_backup DIRECTORY KEEP
scheduled_backup() {
  rm -f "$1"/mariadb-*.xb.zst.part
  backup "$1/mariadb-$(date -u +%Y%m%dT%H%M%SZ).xb.zst"
  printf '%s\n' "$1"/mariadb-[0-9]*Z.xb.zst | head -n "-$2" | xargs -r -d '\n' rm --
}

series() { grep -oE '[0-9]+\.[0-9]+' | sed -n 1p; }

# usage: unpack ARCHIVE DIRECTORY
unpack() {
  local from to
  rm -rf --one-file-system "$2"
  install -d -m 750 "$2"
  zstd -dc "$1" | mbstream -x -C "$2" || fail 'The backup is damaged, or the disk is full. Nothing was changed.'
  from=$(grep -h '^server_version' "$2"/*backup_info | series) to=$(mariadbd --version | series)
  [ "$from" = "$to" ] || fail "The backup is from MariaDB $from, but this host has $to. Restore it with $from, and upgrade afterwards."
  mariadb-backup --no-defaults --prepare --target-dir="$2"
  chown -R mysql: "$2"
}

# usage: carry_over DIRECTORY
# A backup has only tables. The server also needs the keys and directories that its options name in the data directory.
carry_over() {
  local option value path
  [ -d "$data" ] || return 0
  while IFS='=' read -r option value; do
    [ -n "$value" ] || continue
    path=$(cd "$data" && realpath -m --relative-base=. -- "$value")
    [[ $path != /* && $path != . && ! -e $1/$path ]] || continue
    case ${option//_/-} in
    *ssl-* | *-key-path | *file-key-management-* | --init-file)
      if [ -e "$data/$path" ]; then (cd "$data" && cp -a --parents -- "$path" "$1"); fi
      ;;
    *)
      [ -d "$data/$path" ] || path=$(dirname -- "$path")
      # A directory with db.opt is a database, which an option such as replicate_do_db may name.
      if [ -d "$data/$path" ] && [ ! -e "$data/$path/db.opt" ]; then runuser -u mysql -- mkdir -p "$1/$path"; fi
      ;;
    esac
  done < <(my_print_defaults --mysqld | sed 's/=FILE:/=/')
}

# usage: restore ARCHIVE
restore() {
  local aside
  aside=$data.before-restore-$(date +%Y%m%dT%H%M%S)
  ! mountpoint -q "$data" || fail "$data is a mount point, so it cannot be moved aside."
  mkdir -p "${data%/*}"
  trap 'rm -rf --one-file-system "$data.unpacked"' EXIT
  unpack "$1" "$data.unpacked"
  carry_over "$data.unpacked"
  touch "$restoring"
  systemctl stop mariadb
  if [ -e "$data" ]; then
    stat -c '%i %W' "$data" >"$replaced"
    mv -T "$data" "$aside"
    echo "The previous data is in $aside."
  fi
  mv -T "$data.unpacked" "$data"
  sync -f "$data"
  rm "$restoring" "$1"
}

# A resumed recipe skips its finished steps, even if the previous data was put back by hand.
verify_replaced() {
  [ -e "$replaced" ] || return 0
  [ "$(cat "$replaced")" != "$(stat -c '%i %W' "$data")" ] ||
    fail "Nothing was restored: $data is the previous data again. Release the locks of this restore (controller locks), and start a new one."
  rm "$replaced"
}

# usage: count_rows [CLIENT-OPTION…]
count_rows() {
  sql "$@" <<'END' | sql "$@" | awk '{ rows += $1 } END { printf "restore verified: %.0f rows in %d tables\n", rows, NR }'
SELECT CONCAT('SELECT COUNT(*) FROM `', REPLACE(table_schema, '`', '``'), '`.`', REPLACE(table_name, '`', '``'), '`;')
FROM information_schema.tables
WHERE table_type IN ('BASE TABLE', 'SYSTEM VERSIONED') AND table_schema NOT IN ('mysql', 'sys', 'performance_schema');
END
}

# usage: drill ARCHIVE
# Uses a private server without a network, events or replication, so that the host's own server is not touched.
drill() {
  copy=/var/lib/mysql-drill
  trap 'kill $(jobs -p) 2>/dev/null; wait; rm -rf --one-file-system "$copy"' EXIT
  unpack "$1" "$copy"
  mariadbd --defaults-file="$copy/backup-my.cnf" --user=mysql --datadir="$copy" --socket="$copy/socket" --pid-file="$copy/pid" \
    --skip-networking --skip-grant-tables --skip-slave-start --log-error="$copy/log" >/dev/null 2>&1 &
  until mariadb-admin --no-defaults --socket="$copy/socket" --silent ping >/dev/null; do
    kill -0 $! 2>/dev/null || fail "$(tail -n 15 "$copy/log")"
    sleep 1
  done
  count_rows --no-defaults --socket="$copy/socket"
}

case $task in
validate) validate "$1" ;;
verify-settings) verify_settings ;;
create) create ;;
backup) backup "$1" ;;
scheduled-backup) scheduled_backup "$@" ;;
has-backup) compgen -G "$1/mariadb-*Z.xb.zst" >/dev/null ;;
restore) restore "$1" ;;
restored) [ ! -e "$1" ] && [ ! -e "$restoring" ] && [ -d "$data/mysql" ] ;;
count-rows)
  [ "$(sql <<<'SELECT @@datadir')" -ef "$data" ] || fail "The running server does not use $data."
  verify_replaced
  count_rows
  ;;
drill) drill "$1" ;;
*) exit 64 ;;
esac
