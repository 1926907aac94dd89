#!/bin/sh
# usage: redis-data TASK
# Manages a member's data. Every task is idempotent. The variables come from redis-common.
#   taken MODE, take MODE   checks that the next start will find the right data; prepares it. The modes:
#     found                 keep the local data and start the cluster from it
#     restore FILE          start the cluster from a backup
#     join ADDRESS          replicate from another server; local data is moved aside, never deleted
#   kept, keep              checks that the running server has all its data in the append-only file; writes it
#   check FILE              checks that a backup could be restored here, without stopping the server
#   verify FILE new|in-use  compares the running server with the backup that it was restored from
#   identity, position, count    describe the data set for a backup's manifest
#   has-modules DATABASES MODULE…, add-modules SEED DATABASES MODULE…    checks that the configuration has these; adds them
# shellcheck disable=SC1091,SC2015,SC2154
set -u
. /usr/local/lib/rolecall/redis-common

shipped() { [ "$(dpkg-query -W -f='${Conffiles}\n' "$1" 2>/dev/null | sed -n "s|^ $2 ||p")" = "$(md5sum <"$2" | cut -d' ' -f1)" ]; }

# INCLUDE modules.sh
# INCLUDE load.sh
# INCLUDE restore.sh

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

last_modified() { find -H "$@" -type f -printf '%T@\n' 2>/dev/null | awk '$1 > last { last = $1 } END { printf "%.0f\n", last }'; }
is_from_member() { [ -s "$manifest" ] && [ -e "$dir/.rolecall-member" ]; }
refuse_two_versions() {
  die "Redis has run in $dir without reading $dir/$folder, so it may lack writes. Run systemctl stop redis-server, move either $dir/$dump or $dir/$folder away, and apply again to use the other"
}
# Checks whether the data is in the append-only file rather than in the dump. `appendonly` alone does not tell: removing
# the role removes that line, and a reinstalled package sets it to no.
is_append_only_current() {
  [ -s "$manifest" ] || [ -s "$dir/$(basename "$manifest" .manifest)" ] || return 1
  [ "$(written appendonly)" = no ] && [ -e "$dir/$dump" ] || return 0
  dumped=$(last_modified "$dir/$dump")
  if is_from_member; then
    # The start guard renews its stamp every 15 s, so the member itself wrote no later dump.
    [ "$dumped" -le $(($(last_modified "$dir/$folder" "$dir/.rolecall-member") + 60)) ] || refuse_two_versions
  else
    [ "$dumped" -lt "$(last_modified "$dir/$folder")" ]
  fi
}

# On a reinstalled system, the account may have another id than the files. A new disk belongs to root.
is_directory_unwritable() { find "$dir/" -maxdepth 0 ! -user redis ! -perm -o+w ! \( -group redis -perm -g+w \) 2>/dev/null | grep -q .; }
has_foreign_owner() { is_directory_unwritable || find "$dir/$dump" "$dir/$folder" ! -user redis 2>/dev/null | grep -q .; }
own_data() {
  ! is_directory_unwritable || chown redis:redis "$dir/"
  # Root must not follow a link that the server's account may have created.
  for each in "$dir/$dump" "$dir/$folder"; do
    [ ! -e "$each" ] || "$(command -v gnuchown || echo chown)" -R -h redis:redis "$each" || die "could not make redis the owner of $each"
  done
}

# Records that the data of a stopped server was loaded, and fits into the memory limit.
examined=/run/redis-examined
fingerprint() { echo "$maxmemory $dir $(last_modified "$dir/$dump" "$dir/$folder")"; }
adopt_files() {
  if is_append_only_current; then
    load "the data in $dir" "$dir" yes
    require_fit "the data in $dir" 0
    # The server would overwrite the dump, although its configuration selects that.
    [ "$(written appendonly)" != no ] || [ ! -e "$dir/$dump" ] || move_aside "$dump"
  else
    [ -s "$dir/$dump" ] || die "$dir has append-only files, but no $manifest: put that back, or move the files away to start empty"
    load "$dir/$dump" "$dir" no
    require_fit "the data in $dir" 0
    [ ! -e "$dir/$folder" ] || move_aside "$folder"
    write_append_only "$dir"
  fi
  stop_loader
  enable_append_only
  write_file "$examined" "$(fingerprint)"
}
# A server that starts before its disk is mounted comes up empty. The unit already covers the default directory.
await_disk() {
  [ "$dir" != /var/lib/redis ] || return 0
  drop_in=/etc/systemd/system/redis-server.service.d
  mkdir -p "$drop_in" && printf '[Unit]\nRequiresMountsFor="%s"\n' "$dir" >"$drop_in/data-folder.conf" && systemctl daemon-reload
}

# A sentinel that has state about other primaries or a former cluster must start from scratch.
sentinel_is_new() { [ ! -e "$sentinel_conf" ] || shipped redis-sentinel "$sentinel_conf"; }
renew_sentinel() { sentinel_is_new || { systemctl stop redis-sentinel; mv "$sentinel_conf" "$sentinel_conf.before-$(now)"; }; }
lead() { follow '' && unmark || die "could not write $conf"; }

has_found() {
  sentinel_is_new || return 1
  if runs; then
    kept
  elif [ -n "$(follows)" ] || has_foreign_owner; then
    return 1
  elif holds; then
    [ "$(cat "$examined" 2>/dev/null)" = "$(fingerprint)" ]
  else
    [ ! -e "$dir/.rolecall-lineage" ]
  fi
}
found() {
  if runs; then
    look
    # Enabling the append-only file would overwrite the member's.
    [ "$(field "$info" aof_enabled)" != 0 ] || ! is_from_member || was_member || refuse_two_versions
    keep && note
  else
    own_data
    if holds; then
      adopt_files
    else
      forget_lineage
    fi
    lead
  fi
  await_disk
  sign
  renew_sentinel
}

follows() { if runs; then field "$(ask info replication)" master_host; else written replicaof | cut -d' ' -f1; fi; }
# If the configuration is still the package default, the role replaces it with its own seed.
joined() {
  sentinel_is_new || return 1
  if runs; then
    [ "$(follows)" = "$1" ]
  else
    ! holds && ! has_foreign_owner && { [ ! -e "$conf" ] || shipped redis-server "$conf" || [ "$(follows)" = "$1" ]; }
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
  own_data
  forget_lineage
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
  check) locate && rehearse "${2:?specify the backup file}" && echo "the backup has $expected keys, and can be restored here" ;;
  verify) verify "$2" "$3" ;;
  identity) locate && current=$(lineage) && echo "${current% *}" ;;
  position) locate && current=$(lineage) && echo "${current#* }" ;;
  count) look && [ "$(field "$info" loading)" = 0 ] && keys=$(keys_of "$info") && echo "keys $keys" ;;
  has-modules) shift && has_modules "$@" ;;
  add-modules) shift && add_modules "$@" ;;
  *) die "usage: redis-data taken|take|kept|keep|check|verify|identity|position|count|has-modules|add-modules" ;;
esac
