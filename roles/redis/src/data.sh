#!/bin/sh
# usage: redis-data TASK
# Manages a member's data. Every task is idempotent. The variables come from redis-common.
#   taken MODE, take MODE   checks that the next start will find the right data; prepares it. The modes:
#     found                 keep the local data and start the cluster from it
#     restore FILE          start the cluster from a backup
#     join ADDRESS          replicate from another server; local data is moved aside, never deleted
#   kept, keep              checks that the running server has all its data in the append-only file; writes it
#   has-modules DATABASES MODULE…, add-modules SEED DATABASES MODULE…    checks that the configuration has these; adds them
# shellcheck disable=SC1091,SC2015,SC2154
set -u
. /usr/local/lib/rolecall/redis-common

shipped() { [ "$(dpkg-query -W -f='${Conffiles}\n' "$1" 2>/dev/null | sed -n "s|^ $2 ||p")" = "$(md5sum <"$2" | cut -d' ' -f1)" ]; }

# INCLUDE modules.sh

# This marker in the configuration identifies data left by a former member.
mark='# Some keys of this file belong to Rolecall'
was_member() { [ ! -e "$conf" ] || grep -q "^$mark" "$conf"; }
sign() { was_member || shipped redis-server "$conf" || sed -i "1i $mark, the others to Redis, which rewrites it after a failover." "$conf"; }

kept() { look && is_on_disk; }
# Enable the append-only file at runtime. With only a config change and a restart, Redis would start an empty one and
# ignore its dump.
keep() {
  failed=0
  until kept; do
    [ -n "$info" ] || runs || die "redis-server stopped: see /var/log/redis/redis-server.log"
    if [ "$(field "$info" loading)" = 0 ] && [ "$(field "$info" aof_enabled)" = 0 ]; then
      ask config set appendonly yes >/dev/null || die "Redis rejected CONFIG SET appendonly yes: see /var/log/redis/redis-server.log"
    fi
    [ "$(field "$info" aof_last_bgrewrite_status)" != err ] || failed=$((failed + 1))
    [ "$failed" -lt 60 ] || die "Redis cannot write its append-only file: check /var/log/redis/redis-server.log and the free disk space"
    sleep 1
  done
}
# Persist runtime settings, which would otherwise be lost on restart, including the data location.
note() {
  locate
  ask config rewrite >/dev/null && return
  [ "$dir $dump" = "$(written dir) $(written dbfilename)" ] ||
    die "Redis stores its data in $dir/$dump, but $conf has a different location and Redis cannot rewrite it: set dir and dbfilename there first"
}

# If `appendonly` is unset, an existing append-only file counts, because removing the role also removes that line.
reads_all() {
  ! holds && return
  case "$(written appendonly)" in yes) ;; no) [ ! -e "$dir/$dump" ] ;; *) [ -s "$manifest" ] ;; esac
}
# A server that starts before its disk is mounted comes up empty. The unit already covers the default directory.
await_disk() {
  [ "$dir" != /var/lib/redis ] || return 0
  drop_in=/etc/systemd/system/redis-server.service.d
  mkdir -p "$drop_in" && printf '[Unit]\nRequiresMountsFor="%s"\n' "$dir" >"$drop_in/data-folder.conf" && systemctl daemon-reload
}
# Redis prints a report on the dump after the reason.
load_error() {
  { grep ' # ' "$1" | grep -v WARNING || cat "$1"; } | tail -n 3
  ! grep -q 'matching module\|module data\|more than [0-9]* databases' "$1" || echo "Add the missing loadmodule or databases to the role's settings."
}
# Converts a dump to an append-only file, using a temporary server without a TCP port. Sets `info` and `skipped`.
convert() {
  at=$(mktemp -d) && chown redis "$at" || die "could not create a temporary directory: is /tmp full?"
  # The dump cannot be read without its modules and databases. A key with a dot is a setting of a module.
  grep -is '^[[:blank:]]*\(loadmodule\|databases\|[a-z0-9_-]*\.[a-z0-9._-]*\)[[:blank:]]' "$conf" >"$at/conf"
  chown redis "$at/conf"
  setpriv --reuid redis --regid redis --init-groups redis-server "$at/conf" --port 0 --unixsocket "$at/socket" --dir "$dir" --dbfilename "$dump" \
    --appendonly no --appenddirname "$folder" --appendfilename "$(basename "$manifest" .manifest)" --save '' --daemonize no >"$at/log" 2>&1 &
  pid=$!
  alone() { redis-cli -e -s "$at/socket" "$@" 2>/dev/null; }
  until [ "$(alone ping)" = PONG ]; do
    kill -0 "$pid" 2>/dev/null || die "Redis cannot read $dir/$dump: $(load_error "$at/log")"
    sleep 0.2
  done
  alone config set appendonly yes >/dev/null || { alone shutdown nosave; die "Redis could not write $dir/$folder: $(tail -n 3 "$at/log")"; }
  until info=$(alone info persistence) && [ "$(field "$info" aof_rewrite_in_progress)$(field "$info" aof_rewrite_scheduled)" = 00 ]; do
    kill -0 "$pid" 2>/dev/null || die "Redis could not write $dir/$folder: $(tail -n 3 "$at/log")"
    sleep 0.2
  done
  alone shutdown nosave
  wait "$pid"
  is_on_disk && [ -s "$manifest" ] || { rm -rf "${dir:?}/$folder"; die "Redis could not write $dir/$folder: $(tail -n 3 "$at/log")"; }
  # Valkey 9 counts a hash whose fields have all expired neither as loaded nor as expired.
  skipped=$(sed -n 's/.*Done loading RDB.*all fields expired hashes: \([0-9]*\).*/\1/p' "$at/log" | head -n 1)
  rm -rf "$at"
  [ ! -e "$conf" ] || sed -i 's/^[[:blank:]]*appendonly[[:blank:]].*/appendonly yes/I' "$conf"
}

# A sentinel that has state about other primaries or a former cluster must start from scratch.
sentinel_is_new() { [ ! -e "$sentinel_conf" ] || shipped redis-sentinel "$sentinel_conf"; }
renew_sentinel() { sentinel_is_new || { systemctl stop redis-sentinel; mv "$sentinel_conf" "$sentinel_conf.before-$(now)"; }; }
lead() { follow '' && unmark || die "could not write $conf"; }

has_found() {
  sentinel_is_new && if runs; then kept; else [ -z "$(follows)" ] && reads_all; fi
}
found() {
  if runs; then
    keep && note
  else
    lead
    reads_all || convert
  fi
  await_disk
  sign
  renew_sentinel
}
# Record which backup was restored, because other data may have been there before.
copy_of() { stat -c '%s %Y' "$1"; }
restored() { [ -s "$manifest" ] && [ "$(cat "$dir/.restored" 2>/dev/null)" = "$(copy_of "$1")" ]; }
# Sets `expected` to the number of keys in a backup that this server can load.
check_backup() {
  report=$(redis-check-rdb "$1" 2>&1)
  intact=$?
  # Valkey's check accepts some foreign formats that its server rejects.
  format=$(printf '%s\n' "$report" | grep -a -m 1 'RDB format version\|\(Foreign\|Future\) RDB version')
  case "$(head -c 6 "$1" | tr -d '\0') $report" in VALKEY*'Wrong signature'*) format='it is from Valkey 9 or later' ;; esac
  [ -z "$format" ] || die "this version of Redis cannot read the backup's format, so nothing was changed: $format"
  expected=$(printf '%s\n' "$report" | sed -n 's/^\[info\] \([0-9]*\) keys read.*/\1/p')
  [ "$intact" = 0 ] && [ -n "$expected" ] ||
    die "the backup is damaged, so nothing was changed: $(printf '%s\n' "$report" | grep -a -A 1 'ERROR DETECTED' | tail -n 1)"
}
restore() {
  check_backup "$1"
  systemctl stop redis-server 2>/dev/null
  renew_sentinel
  lead
  aside
  install -o redis -g redis -m 640 "$1" "$dir/$dump" || die "could not copy $1 to $dir: is the disk full?"
  convert
  loaded=$(($(field "$info" rdb_last_load_keys_loaded) + $(field "$info" rdb_last_load_keys_expired) + ${skipped:-0}))
  [ "$loaded" = "$expected" ] || die "the backup has $expected keys, but Redis loaded $loaded"
  sign
  copy_of "$1" >"$dir/.restored"
}

follows() { if runs; then field "$(ask info replication)" master_host; else written replicaof | cut -d' ' -f1; fi; }
# If the configuration is still the package default, the role replaces it with its own seed.
joined() {
  sentinel_is_new || return 1
  if runs; then
    [ "$(follows)" = "$1" ]
  else
    ! holds && { [ ! -e "$conf" ] || shipped redis-server "$conf" || [ "$(follows)" = "$1" ]; }
  fi
}
join() {
  renew_sentinel
  if runs; then
    [ "$(follows)" != "$1" ] || return 0
    keys=$(keys_of "$(ask info keyspace)")
    [ "$keys" = 0 ] || was_member || die "joining would delete the keys on this host (${keys:-count unknown}): move them into the cluster, then run systemctl stop redis-server"
    systemctl stop redis-server || die 'could not stop redis-server'
  fi
  aside
  # Files without keys are not moved, so their presence must not count as a copy of the data.
  [ -e "$unsynced" ] || written '\(replica\|slave\)-priority' >"$unsynced" || die "could not write $unsynced"
  if [ -e "$conf" ] && ! shipped redis-server "$conf"; then
    follow "$1" || die "could not write $conf"
    sign
  fi
}

way() {
  locate
  case "$1 $2" in
    'taken found') has_found ;;
    'take found') found ;;
    'taken restore') restored "$3" ;;
    'take restore') restore "$3" ;;
    'taken join') joined "$3" ;;
    'take join') join "$3" ;;
    *) die "$1: expected found, restore FILE or join ADDRESS" ;;
  esac
}
case "${1:-}" in
  taken | take) way "$1" "${2:-}" "${3:-}" ;;
  kept) kept ;;
  keep) keep ;;
  has-modules) shift && has_modules "$@" ;;
  add-modules) shift && add_modules "$@" ;;
  *) die "usage: redis-data taken|take|kept|keep|has-modules|add-modules" ;;
esac
