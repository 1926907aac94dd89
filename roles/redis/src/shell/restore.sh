#!/bin/sh
# Functions of data.sh that restore a backup. A dump has a checksum and can be counted exactly, so a backup without a
# manifest is verified like any other.
# shellcheck disable=SC2015,SC2154

# The file .restored has two lines: which backup was restored, and how many keys it had and how many of those had expired.
describe_backup() { stat -c '%n %s %Y' "$1"; }
is_restored() { [ -s "$manifest" ] && [ "$(head -n 1 "$dir/.restored" 2>/dev/null)" = "$(describe_backup "$1")" ]; }

# Sets `expected` to the number of keys in a backup that this server can load.
check_backup() {
  report=$("$engine-check-rdb" "$1" 2>&1)
  check_status=$?
  # Valkey's check accepts some foreign formats that its server rejects.
  format=$(printf '%s\n' "$report" | grep -a -m 1 'RDB format version\|\(Foreign\|Future\) RDB version')
  case "$(head -c 6 "$1" | tr -d '\0') $report" in VALKEY*'Wrong signature'*) format='it is from Valkey 9 or later' ;; esac
  [ -z "$format" ] || die "this version of $product cannot read the backup's format, so nothing was changed: $format"
  expected=$(printf '%s\n' "$report" | sed -n 's/^\[info\] \([0-9]*\) keys read.*/\1/p')
  [ "$check_status" = 0 ] && [ -n "$expected" ] ||
    die "the backup is damaged, so nothing was changed: $(printf '%s\n' "$report" | grep -a -A 1 'ERROR DETECTED' | tail -n 1)"
}

# Data that is restored underneath a missing volume disappears once that is mounted.
check_disk() {
  [ -d "$dir" ] || die "the data directory $dir is missing, so nothing was changed: mount its disk, or create it"
  problem=$(check_location "$(realpath "$dir")" 2>&1) || die "the disk for $dir is not mounted, so nothing was changed: $problem"
}

# The dump and its append-only file are written next to the existing data.
check_space() {
  needed=$(($(stat -c %s "$1") * 22 / 10))
  free=$(df -Pk "$dir/" | awk 'NR == 2 { printf "%.0f", $4 * 1024 }')
  [ -n "$free" ] || die "could not read the free space in $dir, so nothing was changed"
  [ "$needed" -le "$free" ] ||
    die "the restore needs $(mebibytes "$needed") in $dir, but $(mebibytes "$free") are free, so nothing was changed: free some space"
}

# Loads the backup in `staging`, and sets `expired`.
stage_backup() {
  install -d -o "$engine" -g "$engine" -m 750 "$staging" && install -o "$engine" -g "$engine" -m 640 "$1" "$staging/$dump" ||
    die "could not copy $1 to $dir: is the disk full?"
  load 'the backup' "$staging" no
  # The connections of replicas and sentinels also count towards the limit.
  require_fit 'the backup' "$MIB"
  # Valkey 9 counts a hash whose fields have all expired neither as loaded nor as expired.
  skipped=$(sed -n 's/.*Done loading RDB.*all fields expired hashes: \([0-9]*\).*/\1/p' "$scratch/log" | head -n 1)
  loaded=$(($(field "$info" rdb_last_load_keys_loaded) + $(field "$info" rdb_last_load_keys_expired) + ${skipped:-0}))
  [ "$loaded" = "$expected" ] || die "the backup has $expected keys, but $product loaded $loaded, so nothing was changed"
  write_append_only "$staging"
  # The pause stops expiry, so that the count matches the files.
  ask_loader client pause 60000 write >/dev/null
  remaining=$(count_keys_in_info "$(ask_loader info keyspace)") || die "$product did not report how many keys it has loaded"
  expired=$((expected - remaining))
  stop_loader
}

# Runs every check of a restore, and leaves the existing data and its server alone.
rehearse() {
  check_backup "$1"
  check_disk
  staging=$dir/.restoring
  rm -rf "$staging"
  check_space "$1"
  fix_ownership
  stage_backup "$1"
}

# Like a restore, this adds the site's modules and databases to the host's own, but in a copy of the configuration.
drill() {
  file=$1 dir=$2 count=$3
  shift 3
  dump=dump.rdb aof_dir=appendonlydir manifest=$dir/appendonlydir/appendonly.aof.manifest
  (umask 077 && mkdir -p "$dir") && {
    [ ! -e "$conf" ] || cat "$conf"
    echo
    has_databases "$count" || echo "databases $count"
    missing_modules "$@" | sed 's/^/loadmodule /'
  } >"$dir/conf" || die "could not write $dir/conf: is the disk full?"
  conf=$dir/conf
  rehearse "$file"
  echo "restore verified: $expected keys, of which $expired have expired"
}

restore() {
  rehearse "$1"
  systemctl stop "$engine-server" 2>/dev/null
  reset_sentinel
  configure_as_primary
  move_data_aside
  forget_lineage
  # The directory stays, because it may be a symbolic link. Any files left in it have no keys.
  { [ -d "$dir/$aof_dir" ] || install -d -o "$engine" -g "$engine" -m 750 "$dir/$aof_dir"; } &&
    rm -f "${manifest%.manifest}".* &&
    mv "$staging/$aof_dir"/* "$dir/$aof_dir/" &&
    mv "$staging/$dump" "$dir/$dump" &&
    sync "$dir/$aof_dir" || die "could not move the restored data to $dir"
  enable_append_only
  mark_as_member
  write_file "$dir/.restored" "$(describe_backup "$1")" "$expected $expired"
}

total_of() { field "$info" "\\($1\\)" | awk '{ sum += $1 } END { printf "%.0f\n", sum }'; }

# usage: verify FILE new|in-use    Compares the running server with the backup that it was restored from.
verify() {
  locate_data
  case "$(head -n 1 "$dir/.restored" 2>/dev/null)" in
    "$1 "*) ;;
    *) die 'this server was not started from the requested backup: apply the site once without this role, and then restore again' ;;
  esac
  counts=$(sed -n 2p "$dir/.restored" | grep -xE '[0-9]+ [0-9]+') || die "$dir/.restored is damaged: apply the site once without this role, and then restore again"
  expected=${counts% *}
  until read_info && [ "$(field "$info" loading)" = 0 ]; do
    sleep 1
  done
  allowed=$((${counts#* } + $(total_of 'expired_keys\|expired_subkeys\|expired_fields\|rdb_last_load_keys_expired')))
  # Clients may already be deleting keys. Redis only counts their changes since its last snapshot, which a sync takes.
  evicted=$(total_of evicted_keys)
  if [ "$evicted" != 0 ]; then
    problem="$product has evicted $evicted keys, so the restored data is incomplete: raise maxMemory, apply the site once without this role, and then restore again"
    # New keys may hide the loss in the total. Later, evictions are normal for a cache that its clients have filled.
    [ "$2" != new ] && [ "$(count_keys_in_info "$info")" -ge $((expected - allowed)) ] || die "$problem"
    echo "warning: the restore was complete, but $product has since evicted $evicted keys to make room for new ones [code: restored_less_data]" >&2
    return
  elif [ "$2" = new ]; then
    allowed=$((allowed + $(total_of rdb_changes_since_last_save)))
  elif ask info commandstats | grep -qE '^cmdstat_(del|unlink|rename|p?expire|getex|[a-z]*(pop|rem|del|trim|move|store))'; then
    allowed=$expected
  fi
  scratch=$(mktemp -d) || die 'could not create a temporary directory: is /tmp full?'
  printf '%s\n' 'format 1' "identity $1" "count keys $expected" >"$scratch/manifest"
  echo "keys $(count_keys_in_info "$info")" >"$scratch/counts"
  "$data_program" verify "$scratch/manifest" --allow "keys=$allowed" --counts "$scratch/counts"
}
