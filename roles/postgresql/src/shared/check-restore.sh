# shellcheck shell=bash disable=SC2154
# Checks a restore before the server is stopped, and compares its result with the backup.
# A TARGET is a time, a backup's label or its id in the catalog, or empty for the end of the archive.

is_id() { [[ $1 =~ ^[0-9]{8}-[0-9]{6}- ]]; }
is_backup() { is_id "$1" || [[ $1 =~ ^[0-9]{8}-[0-9]{6}F ]]; }
is_time() { [ -n "$1" ] && ! is_backup "$1"; }

# usage: stored_manifest ID    Prints the manifest that the recipe has downloaded.
stored_manifest() { cat "/var/lib/rolecall-pgbackrest/$use.$1"; }

# usage: find_backup TARGET BACKUP-LINES
find_backup() {
  local backup
  chosen=''
  [ -n "$2" ] || return 0
  while read -r backup; do
    if is_backup "$1"; then
      [ "${backup%%=*}" != "$1" ] || chosen=$backup
    elif [ -z "$1" ] || [ "$(field backup-timestamp-stop "$backup")" -lt "$(date -d "$1" +%s)" ]; then
      chosen=$backup
    fi
  done <<<"$2"
}

# usage: choose_backup TARGET
# Sets `chosen` to the backup's line in the repository, `chosen_label`, and `chosen_cluster` to its line in the history.
choose_backup() {
  local backups found label others=''
  if is_id "$1"; then
    label=$(stored_manifest "$1" | sed -n 's/^note label //p')
    is_backup "$label" || die "The backup $1 is not from PostgreSQL. Choose another one."
    set -- "$label"
  fi
  [ -n "$copy" ] || others=$(other_repositories)
  for repository_number in 1 $others; do
    backups=$(list_backups) || backups=''
    find_backup "$1" "$backups"
    [ -z "$chosen" ] || break
  done
  [ -n "$backups" ] || die 'The repository has no backup, or cannot be read. If it is on another disk, mount that disk.'
  [ -n "$chosen" ] || die "There is no backup for $1. The backups are: $(cut -d = -f 1 <<<"$backups" | paste -sd ' ')"
  chosen_label=${chosen%%=*}
  chosen_cluster=$(read_section backup.info db:history | grep "^$(field db-id "$chosen")=")
  found=$(field db-version "$chosen_cluster")
  [ "$found" = "$version" ] ||
    die "The backup $chosen_label is from PostgreSQL $found, but $use has version $version. Choose another time, or restore it on another host with \`version: $found\`."
}

# usage: linked_in_backup PATTERN    Prints where the matching links of the chosen backup led.
linked_in_backup() {
  read_section "$chosen_label/backup.manifest" backup:target | sed -nE "s|^$1=.*\"path\":\"(/[^\"]*)\".*|\1|p"
}

# usage: follow_segments FIRST-SEGMENT
# Reads lines "SEGMENT TIME". Prints "gap" or "end", and the last line that recovery can reach.
follow_segments() {
  LC_ALL=C sort -k 1.9,1.24 -k 2 | awk -v first="$1" '
    function hex(text,  value, digit) {
      for (digit = 1; digit <= 8; digit++) value = value * 16 + index("123456789ABCDEF", substr(text, digit, 1))
      return value
    }
    BEGIN { high = hex(substr(first, 9)); low = hex(substr(first, 17)) - 1; wrap = 4; result = "end" }
    result == "gap" || substr($1, 1, 8) < substr(first, 1, 8) || substr($1, 9) < substr(first, 9) { next }
    {
      # The second number wraps around at a power of two, which depends on the size of a segment.
      while (wrap <= low) wrap *= 2
      if ((hex(substr($1, 9)) - high) * wrap + hex(substr($1, 17)) - low > 1) { result = "gap"; next }
      high = hex(substr($1, 9)); low = hex(substr($1, 17)); last = $0
    }
    END { print result, last }'
}

# Recovery also reads the segments of the data that it replaces. Those beyond the archive may be unused.
list_unarchived() {
  local last_archived
  [ -z "$copy" ] && [ -d "$data/pg_wal" ] && [ "$(print_identity)" = "$(field db-system-id "$chosen_cluster")" ] || return 0
  last_archived=$(cut -c 9-24 <<<"$1" | LC_ALL=C sort | tail -n 1)
  find "$data/pg_wal/" -maxdepth 1 -regextype egrep -regex '.*/[0-9A-F]{24}' -printf '%f @%Ts\n' |
    awk -v last="$last_archived" 'substr($1, 9) < last ""'
}

# usage: check_archive TARGET keep|discard
check_archive() {
  local segments reach result last archived_at stop newest_cluster committed_at
  segments=$(list_segments "$version-${chosen_cluster%%=*}")
  reach=$(printf '%s\n' "$segments" "$(list_unarchived "$segments")" | follow_segments "$(field backup-archive-start "$chosen")")
  read -r result last archived_at <<<"$reach"
  stop=$(field backup-archive-stop "$chosen")
  [[ ! ${last:8} < ${stop:8} ]] || die "The archive lacks the WAL that the backup $chosen_label needs. Choose another time."
  if [ -z "$1" ] && [ "$result $2" = 'gap keep' ]; then
    die "The latest changes are missing: the archive has a gap after the segment $last. To accept the loss, repeat the restore with --with unarchived=discard."
  elif [ -z "$1" ] && [ "$result" = gap ] && is_site_repository; then
    warn restore_incomplete "The archive has a gap after the segment $last, so later changes are not restored."
  fi
  is_time "$1" || return 0
  newest_cluster=$(read_section backup.info db | sed -n 's/^db-id=//p')
  # The server has yet to archive its latest changes.
  [[ $result == gap || -n $copy || $newest_cluster != "${chosen_cluster%%=*}" ]] || return 0
  if [ "$result" = end ] && [ -n "$copy" ] && [ "$newest_cluster" = "${chosen_cluster%%=*}" ] &&
    committed_at=$(tar -xOf "$copy" "rolecall/$use/last-commit" 2>/dev/null); then
    archived_at=$committed_at
  elif [ "$(date -d "$1" +%s)" -lt "$(date -d "$archived_at" +%s)" ]; then
    warn check_skipped 'It is unknown whether the WAL has a transaction after that time.' 'if the recovery fails, repeat it with an earlier time'
  fi
  [ "$(date -d "$1" +%s)" -lt "$(date -d "$archived_at" +%s)" ] ||
    die "The WAL after the backup $chosen_label ends at $(date -u -d "$archived_at" +%FT%TZ). Choose an earlier time, or restore that backup alone with --with backup=$chosen_label."
}

# du fails if a file vanishes while it runs.
bytes_in() { { du -sb "$1/" 2>/dev/null || true; } | awk '{ bytes = $1 } END { printf "%.0f\n", bytes }'; }

# usage: require_space PATH BYTES
require_space() {
  local path free
  path=$(existing_part "$1")
  free=$(df -B1 --output=avail "$path" | tail -n 1)
  [ "$free" -gt "$2" ] ||
    die "The restore needs $(($2 / 1048576)) MiB in $path, which has $((free / 1048576)) MiB free. Free some space or enlarge the disk."
}

# usage: check_space REPOSITORY [REMAINS]    REMAINS is a directory that the restore deletes first.
check_space() {
  local needed tablespaces
  # The reserve is for the WAL that is replayed.
  needed=$(($(field backup-info-size "$chosen") * 11 / 10 + 64 * 1048576))
  tablespaces=$(read_section "$chosen_label/backup.manifest" target:file |
    sed -nE 's|^pg_tblspc/.*"size":([0-9]+).*|\1|p' | awk '{ bytes += $1 } END { printf "%.0f\n", bytes }')
  needed=$((needed - tablespaces))
  [ ! -L "$data/pg_wal" ] || needed=$((needed + $(bytes_in "$data/pg_wal")))
  [ -z "${2:-}" ] || needed=$((needed - $(bytes_in "$2")))
  if [ -n "$copy" ]; then
    require_space "$1" "$(stat -c %s "$copy")"
    [ "$(mount_of "$1")" != "$(mount_of "$data")" ] || needed=$((needed + $(stat -c %s "$copy")))
  fi
  require_space "$data" "$needed"
}

check_memory() {
  local pages memory
  [ -e "$config/postgresql.conf" ] || return 0
  pages=$(as_postgres "$bin/postgres" -C shared_buffers -D / --config-file="$config/postgresql.conf") ||
    die "The server could not start again with $config/postgresql.conf. Correct it first."
  memory=$(awk '/^(Mem|Swap)Total:/ { total += $2 } END { printf "%.0f\n", total }' /proc/meminfo)
  [ $((pages * 8)) -lt "$memory" ] ||
    die "shared_buffers is $((pages / 128)) MiB, but the host has $((memory / 1024)) MiB of memory. Lower it and apply the site first."
}

check_links() {
  local path tablespaces
  [ ! -L "$data" ] || [ -d "$(dirname "$(realpath -m "$data")")" ] ||
    die "$data links to $(readlink "$data"), which is missing. Mount its disk, or create the directory."
  [ ! -L "$data/pg_wal" ] || [ -d "$data/pg_wal" ] ||
    die "$data/pg_wal links to $(readlink "$data/pg_wal"), which is missing. Mount its disk, or create the directory."
  for path in "$data"/{base,base/[0-9]*,global,pg_xact}; do
    if [ -L "$path" ] || mountpoint -q "$path"; then
      die "$path is a link or a mount point, and a restore would not put the data back there. Move it into $data first."
    fi
  done
  [ ! -L "$data/base/pgsql_tmp" ] || warn data_changes_disk "The restored data will not have the link $data/base/pgsql_tmp." 'create it again'
  tablespaces=$(linked_in_backup 'pg_tblspc/[0-9]+')
  [ -n "$tablespaces" ] || return 0
  while read -r path; do
    [ -z "$(compgen -G "$path/PG_${version}_*/*")" ] || die "The backup has a tablespace in $path, which is not empty. Move its contents away."
  done <<<"$tablespaces"
  # A blank host has no user postgres yet.
  [ ! -e "$data/PG_VERSION" ] || check_tablespace_access
}

check_tablespace_access() {
  local path
  while read -r path; do
    as_postgres test -w "$(existing_part "$path")" || die "The backup has a tablespace in $path. Create that directory for the user postgres."
  done < <(linked_in_backup 'pg_tblspc/[0-9]+')
}

# Prints the mount points that the data was on at this host's last backup.
expected_mounts() {
  local manifest
  manifest=$(field rolecall-manifest "$(list_backups | tail -n 1)" | base64 -d)
  ! grep -qxF "note host $(uname -n)" <<<"$manifest" || sed -n 's/^note mount //p' <<<"$manifest"
}

# A restore under a missing volume would fill the wrong disk, and omit the changes that only the volume has.
check_volumes() {
  local mount way_out='If it is lost, repeat the restore with --with unarchived=discard.'
  if [ -e "$restoring" ] || guard intact 2>/dev/null; then return; fi
  while read -r mount; do
    mountpoint -q "$mount" || die "The data was on $mount, which is not mounted. Mount the disk again. $way_out"
  done < <(expected_mounts)
  [ ! -e "$data/global/pg_control" ] || die "$data is not the data that $use last ran on. Mount its disk again. $way_out"
}

# usage: recovery_options TARGET    Sets `options` to the arguments of `pgbackrest restore`.
recovery_options() {
  options=(--log-level-console=info --repo="$repository_number" --set="$chosen_label")
  if is_backup "$1"; then
    options+=(--type=immediate --target-action=promote)
  elif [ -n "$1" ]; then
    options+=(--type=time --target="$1" --target-action=promote)
  fi
}

# usage: reserve_timelines RESTORED TARGET
# A promotion takes the first timeline without a history file, and the files after a held backup may have expired.
# Empty files replace them, because pgBackRest would expire the WAL of a timeline that is lower than its backups'.
reserve_timelines() {
  local start highest timeline
  [ -n "$2" ] || return 0
  start=$(field backup-archive-start "$chosen")
  highest=$(list_segments "$version-${chosen_cluster%%=*}" | LC_ALL=C sort | tail -n 1)
  for ((timeline = 16#${start:0:8} + 1; timeline <= 16#${highest:0:8}; timeline++)); do
    as_postgres touch "$1/pg_wal/$(printf %08X "$timeline").history"
  done
  ! is_backup "$2" || echo "recovery_target_timeline = 'current'" >>"$1/postgresql.auto.conf"
}
release_timelines() { find "$1/pg_wal/" -maxdepth 1 -name '*.history' -empty -delete; }

# usage: save_manifest TARGET
# Keeps the manifest for compare_with_backup, because the restore takes another backup first.
save_manifest() {
  if is_id "$1"; then stored_manifest "$1"; else print_manifest "$chosen"; fi | install -m 600 -T /dev/stdin "$data.manifest"
}

# Reads the warnings of `verify`. Prints every shortfall, and then the first increases.
summarize_differences() {
  awk '
    !NF { next }
    { has_grown = /written since/; sub(/^warning: [^ ]* /, ""); sub(/\. .*/, "") }
    !has_grown { shortfalls = shortfalls "; " $0 }
    has_grown && ++grown <= 5 { increases = increases "; " $0 }
    END { print substr(shortfalls increases, 3) (grown > 5 ? "; " (grown - 5) " more have grown" : "") }'
}

# A recovery to a time runs until the next commit, and DROP DATABASE deletes its files before it commits.
require_whole_databases() {
  local dropped earlier
  dropped=$(sql_in postgres "SELECT string_agg(datname, ', ') FROM pg_database WHERE CASE dattablespace
    WHEN 1663 THEN pg_stat_file('base/' || oid, true) IS NULL ELSE datconnlimit = -2 END")
  [ -n "$dropped" ] || return 0
  earlier=$(sql_in postgres "SELECT to_json(pg_last_xact_replay_timestamp() - interval '1 microsecond') #>> '{}'")
  die "The database $dropped is missing, because the first transaction after that time was its DROP DATABASE. Restore again to just before the previous transaction${earlier:+ (--with time=$earlier)}, or to the end of a backup (--with backup=LABEL)."
}

# usage: compare_with_backup TARGET
# Prints one line for the operator. Counts must match unless a transaction has written something since the backup began.
compare_with_backup() {
  local manifest=$data.manifest total counts state differences unlogged tolerance=(--point-in-time)
  if is_time "$1"; then require_whole_databases; fi
  total=$(read_every_table)
  if [ ! -s "$manifest" ]; then
    echo "restored $total, but the backup has no recorded counts to compare them with"
    return
  fi
  grep -qxF "identity $(print_identity)" "$manifest" || die "$data is another cluster than the backup. Start a new restore."
  [ "$(print_position)" -ge "$(sed -n 's/^position //p' "$manifest")" ] || die "$data is older than the backup. Start a new restore."
  counts=$(print_counts)
  state=$(exact_state)
  if [ -n "$state" ] && grep -qxF "note state $state" "$manifest"; then
    tolerance=()
  elif is_backup "$1"; then
    # Nothing later was replayed, but rows may be estimates, or may have come and gone during the backup.
    mapfile -t tolerance < <(awk '$1 == "count" && $2 ~ /\.rows$/ { printf "--allow\n%s=%.0f\n", $2, $3 / 2 + 100 }' "$manifest")
  fi
  differences=$(data_program verify "$manifest" --counts <(echo "$counts") "${tolerance[@]}" 2>&1 >/dev/null) || die "$differences"
  grep -F 'warning: ' <<<"$differences" | grep -vF 'written since' >&2 || true
  differences=$(summarize_differences <<<"$differences")
  unlogged=$(list_unlogged_tables)
  echo "restore verified: $total${differences:+. Changed since the backup: $differences}${unlogged:+. Unlogged tables come back empty: $unlogged}"
}
