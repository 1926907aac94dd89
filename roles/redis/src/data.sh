#!/bin/sh
# usage: redis-data TASK    What a member does about its data. Every task is safe to repeat.
#   taken WAY, take WAY   whether the next start finds all data that the host is to have; makes it so. The ways:
#     found               what is here stays, and the cluster begins with it
#     restore FILE        the cluster begins with a copy
#     join ADDRESS        another server has the data: what lies here is put aside, and nothing is deleted
#   kept, keep            whether the running server has all of its data in the append-only file; makes it so
# The shared functions set the variables.
# shellcheck disable=SC1091,SC2015,SC2154
set -u
. /usr/local/lib/rolecall/redis-common

shipped() { [ "$(dpkg-query -W -f='${Conffiles}\n' "$1" 2>/dev/null | sed -n "s|^ $2 ||p")" = "$(md5sum <"$2" | cut -d' ' -f1)" ]; }

# What a member leaves behind is known by its configuration.
mark='# Some keys of this file belong to Rolecall'
was_member() { [ ! -e "$conf" ] || grep -q "^$mark" "$conf"; }
sign() { was_member || shipped redis-server "$conf" || sed -i "1i $mark, the others to Redis, which rewrites it after a failover." "$conf"; }

kept() { look && is_on_disk; }
# With the file alone, and a restart, Redis would begin an empty append-only file and never read its dump.
keep() {
  failed=0
  until kept; do
    [ -n "$info" ] || runs || die "redis-server stopped: see /var/log/redis/redis-server.log"
    if [ "$(field "$info" loading)" = 0 ] && [ "$(field "$info" aof_enabled)" = 0 ]; then
      ask config set appendonly yes >/dev/null || die "Redis does not take CONFIG SET appendonly yes: see /var/log/redis/redis-server.log"
    fi
    [ "$(field "$info" aof_last_bgrewrite_status)" != err ] || failed=$((failed + 1))
    [ "$failed" -lt 60 ] || die "Redis cannot write its append-only file: see /var/log/redis/redis-server.log, and whether the disk is full"
    sleep 1
  done
}
# What was set in the running server only would be gone after a restart, the place of its data as well.
note() {
  locate
  ask config rewrite >/dev/null && return
  [ "$dir $dump" = "$(written dir) $(written dbfilename)" ] ||
    die "Redis keeps its data in $dir/$dump, $conf says otherwise, and Redis cannot write that file: write both there first"
}

# Where the file does not say otherwise, an append-only file counts: a member that was taken away has no such line any more.
reads_all() {
  ! holds && return
  case "$(written appendonly)" in yes) ;; no) [ ! -e "$dir/$dump" ] ;; *) [ -s "$manifest" ] ;; esac
}
# A server that starts before its disk is there comes up empty. The unit says so of the usual folder.
await_disk() {
  [ "$dir" != /var/lib/redis ] || return 0
  drop_in=/etc/systemd/system/redis-server.service.d
  mkdir -p "$drop_in" && printf '[Unit]\nRequiresMountsFor="%s"\n' "$dir" >"$drop_in/data-folder.conf" && systemctl daemon-reload
}
# A server that nobody reaches reads a dump and writes all of it as the append-only file.
convert() {
  at=$(mktemp -d) && chown redis "$at" || die "there is no room in /tmp"
  setpriv --reuid redis --regid redis --init-groups redis-server --port 0 --unixsocket "$at/socket" --dir "$dir" --dbfilename "$dump" \
    --appendonly no --appenddirname "$folder" --appendfilename "$(basename "$manifest" .manifest)" --save '' --daemonize no >"$at/log" 2>&1 &
  pid=$!
  alone() { redis-cli -e -s "$at/socket" "$@" 2>/dev/null; }
  until [ "$(alone ping)" = PONG ]; do
    kill -0 "$pid" 2>/dev/null || die "Redis cannot read $dir/$dump: $(tail -n 3 "$at/log")"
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
  rm -rf "$at"
  [ ! -e "$conf" ] || sed -i 's/^[[:blank:]]*appendonly[[:blank:]].*/appendonly yes/I' "$conf"
}

# A sentinel that knows other primaries, or those of a cluster that is no more, learns everything anew.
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
# Other data may have lain there before: which copy it was is written down.
copy_of() { stat -c '%s %Y' "$1"; }
restored() { [ -s "$manifest" ] && [ "$(cat "$dir/.restored" 2>/dev/null)" = "$(copy_of "$1")" ]; }
restore() {
  expected=$(keys_in "$1") || die "the backup is damaged, so nothing was changed: $(redis-check-rdb "$1" 2>&1 | grep -A 1 'ERROR DETECTED' | tail -n 1)"
  systemctl stop redis-server 2>/dev/null
  renew_sentinel
  lead
  aside
  install -o redis -g redis -m 640 "$1" "$dir/$dump" || die "there is no room for $1 in $dir"
  convert
  loaded=$(($(field "$info" rdb_last_load_keys_loaded) + $(field "$info" rdb_last_load_keys_expired)))
  [ "$loaded" = "$expected" ] || die "the backup has $expected keys, and Redis loaded $loaded of them"
  sign
  copy_of "$1" >"$dir/.restored"
}

follows() { if runs; then field "$(ask info replication)" master_host; else written replicaof | cut -d' ' -f1; fi; }
# A file that is as Debian's package brought it gets its first content from the role.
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
    [ "$keys" = 0 ] || was_member || die "Redis holds ${keys:-unknown} keys here, which would be lost: move them into the cluster, then systemctl stop redis-server"
    systemctl stop redis-server || die 'could not stop redis-server'
  fi
  aside
  # Files without keys stay, so their presence must not count as a copy of the data.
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
    *) die "$1: found, restore FILE or join ADDRESS" ;;
  esac
}
case "${1:-}" in
  taken | take) way "$1" "${2:-}" "${3:-}" ;;
  kept) kept ;;
  keep) keep ;;
  *) die "usage: redis-data taken|take|kept|keep" ;;
esac
