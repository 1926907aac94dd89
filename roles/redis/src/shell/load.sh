#!/bin/sh
# Functions of data.sh that load data into a temporary server. It has no TCP port, and no memory limit to evict keys.
# shellcheck disable=SC2034,SC2154
MIB=1048576
mebibytes() { echo "$((($1 + MIB - 1) / MIB)) MiB"; }

loader='' scratch='' staging=''
ask_loader() { timeout 60 "$engine-cli" -e -s "$scratch/socket" "$@" 2>/dev/null; }
stop_loader() {
  if [ -n "$loader" ]; then
    ask_loader shutdown nosave force >/dev/null || kill -KILL "$loader" 2>/dev/null
    wait "$loader"
  fi
  rm -rf "$scratch"
  loader='' scratch=''
}
trap 'stop_loader; rm -rf "$staging"' EXIT

# Redis prints a report on the dump after the reason.
load_error() {
  { grep ' # ' "$1" | grep -v WARNING || cat "$1"; } | tail -n 3
  ! grep -q 'matching module\|module data\|more than [0-9]* databases' "$1" || echo "Add the missing loadmodule or databases to the role's settings."
}

# usage: load DESCRIPTION DIRECTORY APPENDONLY    Sets `info`.
load() {
  scratch=$(mktemp -d) || die 'could not create a temporary directory: is /tmp full?'
  # The data cannot be read without its modules and databases. A key with a dot is a setting of a module. The limits of
  # the compact encodings decide how much memory it takes.
  grep -isE '^[[:blank:]]*(loadmodule|databases|[a-z0-9_-]*\.[a-z0-9._-]*|(hash|list|set|zset)-(max|compress)-[a-z-]*)[[:blank:]]' "$conf" >"$scratch/conf"
  chown "$engine" "$scratch" "$scratch/conf"
  available=$(awk '$1 == "MemAvailable:" { printf "%.0f", $2 * 1024 * 0.9 }' /proc/meminfo)
  setpriv --reuid "$engine" --regid "$engine" --init-groups "$engine-server" "$scratch/conf" --port 0 --unixsocket "$scratch/socket" \
    --dir "$2" --dbfilename "$dump" --appendonly "$3" --appenddirname "$aof_dir" --appendfilename "$(basename "$manifest" .manifest)" \
    --auto-aof-rewrite-percentage 0 --save '' --daemonize no >"$scratch/log" 2>&1 &
  loader=$!
  until info=$(ask_loader info) && [ "$(field "$info" loading)" = 0 ]; do
    kill -0 "$loader" 2>/dev/null || die "$product cannot read $1: $(load_error "$scratch/log")"
    used=$(field "$info" used_memory)
    [ "${used:-0}" -le "$available" ] ||
      die "$1 needs more than the $(mebibytes "$available") of memory available on this host, so nothing was changed: add memory or use another host"
    sleep 0.2
  done
}

# usage: require_fit DESCRIPTION HEADROOM    Redis loads any amount of data, and only then evicts keys or refuses writes.
require_fit() {
  needed=$(($(field "$info" used_memory) + $2))
  [ "$maxmemory" = 0 ] || [ "$needed" -le "$maxmemory" ] ||
    die "$1 needs $(mebibytes "$needed") of memory, but maxMemory is $(mebibytes "$maxmemory"), so nothing was changed: raise maxMemory"
}

# Writes the loaded dump as an append-only file in the directory $1, and updates `info`.
write_append_only() {
  ask_loader config set appendonly yes >/dev/null
  until info=$(ask_loader info) && [ "$(field "$info" aof_rewrite_in_progress)$(field "$info" aof_rewrite_scheduled)" = 00 ]; do
    kill -0 "$loader" 2>/dev/null || break
    [ "$(field "$info" aof_last_bgrewrite_status)" != err ] || break
    sleep 0.2
  done
  is_on_disk && [ -s "$1/$aof_dir/${manifest##*/}" ] && return
  rm -f "$1/$aof_dir/$(basename "$manifest" .manifest)".*
  die "$product could not write $1/$aof_dir: $(tail -n 3 "$scratch/log")"
}
enable_append_only() { [ ! -e "$conf" ] || sed -i 's/^[[:blank:]]*appendonly[[:blank:]].*/appendonly yes/I' "$conf"; }
