#!/bin/sh
# usage: ENGINE-data TASK
# Manages a member's data. Every task is idempotent. The variables come from common.sh.
#   taken MODE, take MODE   checks that the next start will find the right data; prepares it. The modes:
#     found                 keep the local data and start the cluster from it
#     restore FILE          start the cluster from a backup
#     join ADDRESS          replicate from another server; local data is moved aside, never deleted
#   kept, keep              checks that the running server has all its data in the append-only file; writes it
#   check FILE              checks that a backup could be restored here, without stopping the server
#   drill FILE DIRECTORY DATABASES MODULE…    checks the same in a new directory, with these settings
#   verify FILE new|in-use  compares the running server with the backup that it was restored from
#   identity, position, count    describe the data set for a backup's manifest
#   has-modules DATABASES MODULE…, add-modules SEED DATABASES MODULE…    checks that the configuration has these; adds them
# shellcheck disable=SC2015,SC2154
set -u

# This marker in the configuration identifies data left by a former member.
marker='# Some keys of this file belong to Rolecall'
was_member() { [ ! -e "$conf" ] || grep -q "^$marker" "$conf"; }
mark_as_member() { was_member || is_shipped "$engine-server" "$conf" || sed -i "1i $marker, the others to $product, which rewrites it after a failover." "$conf"; }

is_persisted() { read_info && is_on_disk; }
# Enable the append-only file at runtime. With only a config change and a restart, Redis would start an empty one and
# ignore its dump.
persist() {
  failed=0
  until is_persisted; do
    [ -n "$info" ] || is_running || die "$engine-server stopped: see /var/log/$engine/$engine-server.log"
    if [ "$(field "$info" loading)" = 0 ] && [ "$(field "$info" aof_enabled)" = 0 ]; then
      ask config set appendonly yes >/dev/null || die "$product rejected CONFIG SET appendonly yes: see /var/log/$engine/$engine-server.log"
    fi
    [ "$(field "$info" aof_last_bgrewrite_status)" != err ] || failed=$((failed + 1))
    [ "$failed" -lt 60 ] || die "$product cannot write its append-only file: check /var/log/$engine/$engine-server.log and the free disk space"
    sleep 1
  done
}
# Persist runtime settings, which would otherwise be lost on restart, including the data location.
save_runtime_settings() {
  locate_data
  ask config rewrite >/dev/null && return
  [ "$dir $dump" = "$(configured dir) $(configured dbfilename)" ] ||
    die "$product stores its data in $dir/$dump, but $conf has a different location and $product cannot rewrite it: set dir and dbfilename there first"
}

last_modified() { find -H "$@" -type f -printf '%T@\n' 2>/dev/null | awk '$1 > last { last = $1 } END { printf "%.0f\n", last }'; }
is_from_member() { [ -s "$manifest" ] && [ -e "$dir/.rolecall-member" ]; }
refuse_two_versions() {
  die "$product has run in $dir without reading $dir/$aof_dir, so it may lack writes. Run systemctl stop $engine-server, move either $dir/$dump or $dir/$aof_dir away, and apply again to use the other"
}
# Checks whether the data is in the append-only file rather than in the dump. `appendonly` alone does not tell: removing
# the role removes that line, and a reinstalled package sets it to no.
is_append_only_current() {
  [ -s "$manifest" ] || [ -s "$dir/$(basename "$manifest" .manifest)" ] || return 1
  [ "$(configured appendonly)" = no ] && [ -e "$dir/$dump" ] || return 0
  dumped=$(last_modified "$dir/$dump")
  if is_from_member; then
    # The start guard renews its stamp every 15 s, so the member itself wrote no later dump.
    [ "$dumped" -le $(($(last_modified "$dir/$aof_dir" "$dir/.rolecall-member") + 60)) ] || refuse_two_versions
  else
    [ "$dumped" -lt "$(last_modified "$dir/$aof_dir")" ]
  fi
}

# On a reinstalled system, the account may have another id than the files. A new disk belongs to root.
is_directory_unwritable() { find "$dir/" -maxdepth 0 ! -user "$engine" ! -perm -o+w ! \( -group "$engine" -perm -g+w \) 2>/dev/null | grep -q .; }
has_foreign_owner() { is_directory_unwritable || find "$dir/$dump" "$dir/$aof_dir" ! -user "$engine" 2>/dev/null | grep -q .; }
fix_ownership() {
  ! is_directory_unwritable || chown "$engine:$engine" "$dir/"
  # Root must not follow a link that the server's account may have created.
  for entry in "$dir/$dump" "$dir/$aof_dir"; do
    [ ! -e "$entry" ] || "$(command -v gnuchown || echo chown)" -R -h "$engine:$engine" "$entry" || die "could not make $engine the owner of $entry"
  done
}

# Records that the data of a stopped server was loaded, and fits into the memory limit.
examined=/run/$engine-examined
fingerprint() { echo "$maxmemory $dir $(last_modified "$dir/$dump" "$dir/$aof_dir")"; }
adopt_files() {
  if is_append_only_current; then
    load "the data in $dir" "$dir" yes
    require_fit "the data in $dir" 0
    # The server would overwrite the dump, although its configuration selects that.
    [ "$(configured appendonly)" != no ] || [ ! -e "$dir/$dump" ] || move_aside "$dump"
  else
    [ -s "$dir/$dump" ] || die "$dir has append-only files, but no $manifest: put that back, or move the files away to start empty"
    load "$dir/$dump" "$dir" no
    require_fit "the data in $dir" 0
    [ ! -e "$dir/$aof_dir" ] || move_aside "$aof_dir"
    write_append_only "$dir"
  fi
  stop_loader
  enable_append_only
  write_file "$examined" "$(fingerprint)"
}
# A server that starts before its disk is mounted comes up empty. The unit already covers the default directory.
require_mount() {
  [ "$dir" != "/var/lib/$engine" ] || return 0
  drop_in=/etc/systemd/system/$engine-server.service.d
  mkdir -p "$drop_in" && printf '[Unit]\nRequiresMountsFor="%s"\n' "$dir" >"$drop_in/data-folder.conf" && systemctl daemon-reload
}

# A sentinel that has state about other primaries or a former cluster must start from scratch.
sentinel_is_new() { [ ! -e "$sentinel_conf" ] || is_shipped "$engine-sentinel" "$sentinel_conf"; }
reset_sentinel() {
  ! sentinel_is_new || return 0
  systemctl stop "$engine-sentinel"
  mv "$sentinel_conf" "$sentinel_conf.before-$(timestamp)"
}
configure_as_primary() { follow '' && mark_synced || die "could not write $conf"; }

is_bootstrapped() {
  sentinel_is_new || return 1
  if is_running; then
    is_persisted
  elif [ -n "$(upstream_address)" ] || has_foreign_owner; then
    return 1
  elif may_have_keys; then
    [ "$(cat "$examined" 2>/dev/null)" = "$(fingerprint)" ]
  else
    [ ! -e "$dir/.rolecall-lineage" ]
  fi
}
bootstrap() {
  if is_running; then
    read_info
    # Enabling the append-only file would overwrite the member's.
    [ "$(field "$info" aof_enabled)" != 0 ] || ! is_from_member || was_member || refuse_two_versions
    persist && save_runtime_settings
  else
    fix_ownership
    if may_have_keys; then
      adopt_files
    else
      forget_lineage
    fi
    configure_as_primary
  fi
  require_mount
  mark_as_member
  reset_sentinel
}

upstream_address() { if is_running; then field "$(ask info replication)" master_host; else configured replicaof | cut -d' ' -f1; fi; }
# If the configuration is still the package default, the role replaces it with its own seed.
has_joined() {
  sentinel_is_new || return 1
  if is_running; then
    [ "$(upstream_address)" = "$1" ]
  else
    ! may_have_keys && ! has_foreign_owner && { [ ! -e "$conf" ] || is_shipped "$engine-server" "$conf" || [ "$(upstream_address)" = "$1" ]; }
  fi
}
join_cluster() {
  reset_sentinel
  if is_running; then
    [ "$(upstream_address)" != "$1" ] || return 0
    keys=$(count_keys_in_info "$(ask info keyspace)")
    [ "$keys" = 0 ] || was_member || die "joining would delete the keys on this host (${keys:-count unknown}): move them into the cluster, then run systemctl stop $engine-server"
    systemctl stop "$engine-server" || die "could not stop $engine-server"
  fi
  move_data_aside
  fix_ownership
  forget_lineage
  # Files without keys are not moved, so their presence must not count as a copy of the data.
  [ -e "$unsynced" ] || configured '\(replica\|slave\)-priority' >"$unsynced" || die "could not write $unsynced"
  if [ -e "$conf" ] && ! is_shipped "$engine-server" "$conf"; then
    follow "$1" || die "could not write $conf"
    mark_as_member
  fi
}

dispatch_mode() {
  locate_data
  case "$1 $2" in
    'taken found') is_bootstrapped ;;
    'take found') bootstrap ;;
    'taken restore') is_restored "$3" ;;
    'take restore') restore "$3" ;;
    'taken join') has_joined "$3" ;;
    'take join') join_cluster "$3" ;;
    *) die "$1: expected found, restore FILE or join ADDRESS" ;;
  esac
}
case "${1:-}" in
  taken | take) dispatch_mode "$1" "${2:-}" "${3:-}" ;;
  kept) is_persisted ;;
  keep) persist ;;
  check) locate_data && rehearse "${2:?specify the backup file}" && echo "the backup has $expected keys, and can be restored here" ;;
  drill) shift && drill "$@" ;;
  verify) verify "$2" "$3" ;;
  identity) locate_data && current=$(lineage) && echo "${current% *}" ;;
  position) locate_data && current=$(lineage) && echo "${current#* }" ;;
  count) read_info && [ "$(field "$info" loading)" = 0 ] && keys=$(count_keys_in_info "$info") && echo "keys $keys" ;;
  has-modules) shift && has_modules "$@" ;;
  add-modules) shift && add_modules "$@" ;;
  *) die "usage: $engine-data taken|take|kept|keep|check|drill|verify|identity|position|count|has-modules|add-modules" ;;
esac
