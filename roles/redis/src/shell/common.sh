#!/bin/sh
# Functions shared by data.sh, backup.sh and start.sh. The start script runs at boot, so none of these may need Node.
# shellcheck disable=SC1090,SC2034,SC2154
set -u
# The sync of uutils flushes every disk and ignores write errors.
if command -v gnusync >/dev/null; then sync() { gnusync "$@"; }; fi
# The install of uutils cannot overwrite a file from a pipe, and can lose data after a write error.
if command -v gnuinstall >/dev/null; then install() { gnuinstall "$@"; }; fi
. "/usr/local/lib/rolecall/$engine-member.conf"
conf=/etc/$engine/$engine.conf
sentinel_conf=/etc/$engine/sentinel.conf
# Exists while this replica lacks a complete copy of the data, and holds the replica-priority that it gets afterwards.
unsynced=/var/lib/$engine-unsynced
backup_dir=/var/backups/$engine
data_program=/usr/local/sbin/rolecall-data-$engine

ask() { "/usr/local/lib/rolecall/$engine-ask" server "$@"; }
# Sends a command to the server or sentinel at an address and port.
ask_at() { "/usr/local/lib/rolecall/$engine-ask" at "$@" 2>/dev/null; }
field() { printf '%s\n' "$1" | sed -n "s/\r//g; s/^$2://p"; }
# A starting server counts as running, because it is already reading its data. One that is waiting to be restarted does
# not.
is_running() {
  case "$(systemctl show -p SubState --value "$engine-server")" in
    dead* | failed* | auto-restart* | start-pre | '') return 1 ;;
  esac
}
timestamp() { date -u +%Y%m%dT%H%M%SZ; }
# usage: write_file FILE LINE…    The server's account owns the data directory, so never write through an existing name.
write_file() {
  target=$1
  shift
  rm -f "$target.$$"
  printf '%s\n' "$@" | dd of="$target.$$" conv=excl,fsync status=none && mv -fT "$target.$$" "$target" && sync "${target%/*}" && return
  die "could not write $target: is the disk full?"
}

# Prints a key's value in the server's configuration, without quotes. The last occurrence wins.
configured() {
  sed -n -e "/^[[:blank:]]*$1[[:blank:]][[:blank:]]*/I { s///; s/[\"'\r]//g; s/[[:blank:]]*\$//; h; }" -e '$ { x; /./p; }' "$conf" 2>/dev/null || :
}
# Replaces a key in the server's configuration, or removes it if the value is empty. $1 matches all names of the key.
set_configured() {
  [ -e "$conf" ] || return 0
  sed -i -e "${3:+\$a $2 $3}" -e "/^[[:blank:]]*\\($1\\)[[:blank:]]/Id" "$conf" && sync "$conf" "${conf%/*}"
}
follow() { set_configured 'replicaof\|slaveof' replicaof "${1:+$1 $port}"; }
set_priority() { set_configured 'replica-priority\|slave-priority' replica-priority "$1"; }

# Prefers the running server's value, because the file may have changed since it started.
setting() {
  reply=
  if is_running; then reply=$(ask config get "$1" | sed -n 2p); fi
  [ -n "$reply" ] || reply=$(configured "$1")
  echo "${reply:-$2}"
}
locate_data() {
  dir=$(setting dir "/var/lib/$engine")
  dump=$(setting dbfilename dump.rdb)
  aof_dir=$(setting appenddirname appendonlydir)
  manifest=$dir/$aof_dir/$(setting appendfilename appendonly.aof).manifest
}

# Prints the number of keys in a dump. Fails without output if the dump is damaged, although the check prints a
# number even then.
count_keys_in_dump() {
  checked=$("$engine-check-rdb" "$1") && printf '%s\n' "$checked" | sed -n 's/^\[info\] \([0-9]*\) keys read.*/\1/p' | grep .
}
# Prints the number of keys in all databases, given the output of INFO.
count_keys_in_info() {
  printf '%s\n' "$1" | awk -F '[=,]' '/^# Keyspace/ { seen = 1 } /^db[0-9]+:keys=/ { sum += $2 } END { if (!seen) exit 1; printf "%d\n", sum }'
}

# Checks whether the data directory may contain a key. Redis also writes files without keys.
may_have_keys() {
  find -H "$dir/$dump" "$dir/$aof_dir" "$dir/appendonly.aof" -type f -size +0 ! -name '*.manifest' 2>/dev/null | while read -r entry; do
    case "$entry" in
      "$dir/$dump" | *.rdb) [ "$(stat -c %s "$entry")" -ge 1024 ] || [ "$(count_keys_in_dump "$entry")" != 0 ] || continue ;;
    esac
    echo yes
    break
  done | grep -q yes
}
# Moves files of the data directory into a new subdirectory. A symbolic link to a directory stays, and is emptied.
move_aside() {
  aside=$dir/before-$(timestamp)
  [ ! -e "$aside" ] || aside=$aside-$$
  install -d -o "$engine" -g "$engine" -m 750 "$aside" || exit 1
  for entry in "$@"; do
    if [ -L "$dir/$entry" ] && [ -d "$dir/$entry" ]; then
      install -d -o "$engine" -g "$engine" -m 750 "$aside/$entry" || exit 1
      find "$dir/$entry/" -maxdepth 1 -type f -name "$(basename "$manifest" .manifest).*" -exec mv -t "$aside/$entry" {} + || exit 1
    elif [ -e "$dir/$entry" ]; then
      mv "$dir/$entry" "$aside/" || exit 1
    fi
  done
  echo "moved the old data from $dir to $aside"
}
move_data_aside() { ! may_have_keys || move_aside "$dump" "$aof_dir" appendonly.aof; }

# Sentinel could promote a replica that has no data yet, and the others would then replicate that. Priority 0 prevents
# it.
mark_unsynced() {
  priority=$(configured '\(replica\|slave\)-priority')
  if [ ! -e "$unsynced" ] || [ "$priority" != 0 ]; then
    echo "$priority" >"$unsynced.new" && chmod 644 "$unsynced.new" && mv "$unsynced.new" "$unsynced" && sync "$unsynced" "${unsynced%/*}" || return 1
  fi
  set_priority 0
}
mark_synced() { [ ! -e "$unsynced" ] || { set_priority "$(cat "$unsynced")" && rm "$unsynced"; }; }

# Sets `info`. Redis replies even while loading its data, so give up on a server that is silent for minutes.
missed_replies=0
read_info() {
  info=$(ask info)
  if [ -n "$info" ]; then missed_replies=0; else missed_replies=$((missed_replies + 1)); fi
  [ "$missed_replies" -lt 60 ] || die "$engine-server is not responding: see /var/log/$engine/$engine-server.log"
}
# Checks from `info` that all data is in the append-only file.
is_on_disk() {
  [ "$(field "$info" loading)" = 0 ] && [ "$(field "$info" aof_enabled)" = 1 ] &&
    [ "$(field "$info" aof_rewrite_in_progress)" = 0 ] && [ "$(field "$info" aof_rewrite_scheduled)" = 0 ] &&
    [ "$(field "$info" aof_last_bgrewrite_status)" = ok ] && [ "$(field "$info" aof_last_write_status)" = ok ]
}
