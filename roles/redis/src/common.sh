#!/bin/sh
# Functions shared by redis-data, redis-backup and redis-start. Their variables come from the settings file, and the
# including scripts use the ones set here.
# shellcheck disable=SC1091,SC2034,SC2154
# The sync of uutils flushes every disk and ignores write errors.
if command -v gnusync >/dev/null; then sync() { gnusync "$@"; }; fi
# The install of uutils cannot overwrite a file from a pipe, and can lose data after a write error.
if command -v gnuinstall >/dev/null; then install() { gnuinstall "$@"; }; fi
. /usr/local/lib/rolecall/redis-member.conf
conf=/etc/redis/redis.conf
sentinel_conf=/etc/redis/sentinel.conf
# Exists while this replica lacks a complete copy of the data, and holds the replica-priority that it gets afterwards.
unsynced=/var/lib/redis-unsynced
copies=/var/backups/redis
data_program=/usr/local/sbin/rolecall-data-redis

die() { echo "$*" >&2; exit 1; }
ask() { /usr/local/lib/rolecall/redis-member ask server "$@"; }
# Sends a command to the server or sentinel at an address and port.
ask_at() { /usr/local/lib/rolecall/redis-member ask at "$@" 2>/dev/null; }
field() { printf '%s\n' "$1" | sed -n "s/\r//g; s/^$2://p"; }
# A starting server counts as running, because it is already reading its data. One that is waiting to be restarted does
# not.
runs() { case "$(systemctl show -p SubState --value redis-server)" in dead* | failed* | auto-restart* | start-pre | '') return 1 ;; esac; }
now() { date -u +%Y%m%dT%H%M%SZ; }
# usage: write_file FILE LINE…    The server's account owns the data directory, so never write through an existing name.
write_file() {
  target=$1
  shift
  rm -f "$target.$$"
  printf '%s\n' "$@" | dd of="$target.$$" conv=excl,fsync status=none && mv -fT "$target.$$" "$target" && sync "${target%/*}" && return
  die "could not write $target: is the disk full?"
}

# Prints a key's value in redis.conf, without quotes. The last occurrence wins.
written() {
  sed -n -e "/^[[:blank:]]*$1[[:blank:]][[:blank:]]*/I { s///; s/[\"'\r]//g; s/[[:blank:]]*\$//; h; }" -e '$ { x; /./p; }' "$conf" 2>/dev/null || :
}
# Replaces a key in redis.conf, or removes it if the value is empty. $1 matches all names of the key.
rewrite() {
  [ -e "$conf" ] || return 0
  sed -i -e "${3:+\$a $2 $3}" -e "/^[[:blank:]]*\\($1\\)[[:blank:]]/Id" "$conf" && sync "$conf" "${conf%/*}"
}
follow() { rewrite 'replicaof\|slaveof' replicaof "${1:+$1 $port}"; }
set_priority() { rewrite 'replica-priority\|slave-priority' replica-priority "$1"; }

# Prefers the running server's value, because the file may have changed since it started.
setting() {
  said=
  if runs; then said=$(ask config get "$1" | sed -n 2p); fi
  [ -n "$said" ] || said=$(written "$1")
  echo "${said:-$2}"
}
locate() {
  dir=$(setting dir /var/lib/redis)
  dump=$(setting dbfilename dump.rdb)
  folder=$(setting appenddirname appendonlydir)
  manifest=$dir/$folder/$(setting appendfilename appendonly.aof).manifest
}

# Prints the number of keys in a dump. Fails without output if the dump is damaged, although redis-check-rdb prints a
# number even then.
keys_in() {
  checked=$(redis-check-rdb "$1") && printf '%s\n' "$checked" | sed -n 's/^\[info\] \([0-9]*\) keys read.*/\1/p' | grep .
}
# Prints the number of keys in all databases, given the output of INFO.
keys_of() {
  printf '%s\n' "$1" | awk -F '[=,]' '/^# Keyspace/ { seen = 1 } /^db[0-9]+:keys=/ { sum += $2 } END { if (!seen) exit 1; printf "%d\n", sum }'
}

# Checks whether the data directory may contain a key. Redis also writes files without keys.
holds() {
  find -H "$dir/$dump" "$dir/$folder" "$dir/appendonly.aof" -type f -size +0 ! -name '*.manifest' 2>/dev/null | while read -r each; do
    case "$each" in
      "$dir/$dump" | *.rdb) [ "$(stat -c %s "$each")" -ge 1024 ] || [ "$(keys_in "$each")" != 0 ] || continue ;;
    esac
    echo yes
    break
  done | grep -q yes
}
# Moves files of the data directory into a new subdirectory. A symbolic link to a directory stays, and is emptied.
move_aside() {
  aside=$dir/before-$(now)
  [ ! -e "$aside" ] || aside=$aside-$$
  install -d -o redis -g redis -m 750 "$aside" || exit 1
  for each in "$@"; do
    if [ -L "$dir/$each" ] && [ -d "$dir/$each" ]; then
      install -d -o redis -g redis -m 750 "$aside/$each" || exit 1
      find "$dir/$each/" -maxdepth 1 -type f -name "$(basename "$manifest" .manifest).*" -exec mv -t "$aside/$each" {} + || exit 1
    elif [ -e "$dir/$each" ]; then
      mv "$dir/$each" "$aside/" || exit 1
    fi
  done
  echo "moved the old data from $dir to $aside"
}
aside() { ! holds || move_aside "$dump" "$folder" appendonly.aof; }

# INCLUDE lineage.sh

# Sentinel could promote a replica that has no data yet, and the others would then replicate that. Priority 0 prevents
# it.
mark_unsynced() {
  priority=$(written '\(replica\|slave\)-priority')
  if [ ! -e "$unsynced" ] || [ "$priority" != 0 ]; then
    echo "$priority" >"$unsynced.new" && chmod 644 "$unsynced.new" && mv "$unsynced.new" "$unsynced" && sync "$unsynced" "${unsynced%/*}" || return 1
  fi
  set_priority 0
}
unmark() { [ ! -e "$unsynced" ] || { set_priority "$(cat "$unsynced")" && rm "$unsynced"; }; }

# Sets `info`. Redis replies even while loading its data, so give up on a server that is silent for minutes.
silent=0
look() {
  info=$(ask info)
  if [ -n "$info" ]; then silent=0; else silent=$((silent + 1)); fi
  [ "$silent" -lt 60 ] || die "redis-server is not responding: see /var/log/redis/redis-server.log"
}
# Checks from `info` that all data is in the append-only file.
is_on_disk() {
  [ "$(field "$info" loading)" = 0 ] && [ "$(field "$info" aof_enabled)" = 1 ] &&
    [ "$(field "$info" aof_rewrite_in_progress)" = 0 ] && [ "$(field "$info" aof_rewrite_scheduled)" = 0 ] &&
    [ "$(field "$info" aof_last_bgrewrite_status)" = ok ] && [ "$(field "$info" aof_last_write_status)" = ok ]
}
