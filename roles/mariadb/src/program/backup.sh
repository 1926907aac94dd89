# shellcheck shell=bash disable=SC2154 # common.sh defines the paths.
# Takes backups.

# mariadb-backup takes a directory without files for an empty database, and mbstream refuses to unpack one named like .cache.
mark_hidden_directories() {
  local directory
  while read -r directory; do
    [ -z "$(find "$directory/" -maxdepth 1 -type f -print -quit)" ] || continue
    mktemp -p "$directory" not-a-database-XXXXXX >/dev/null || true
  done < <(find "$data" -ignore_readdir_race -mindepth 1 -maxdepth 1 -name '.*' -xtype d)
}

# usage: stream FILE
stream() {
  local log hidden=' Streaming (\./)?(\.[^./][^/ ]*)/'
  raise_file_limit
  mark_hidden_directories
  log=$({ mariadb-backup --backup --stream=xbstream --target-dir=/tmp | zstd -q >"$1"; } 2>&1) || fail "$(tail -n 20 <<<"$log")"
  [[ ! $log =~ $hidden ]] || fail "A backup with $data/${BASH_REMATCH[2]} in it could not be restored. Move that directory away."
  grep -iwE 'warning|error' <<<"$log" >&2 || true
}

# usage: backup FILE MANIFEST
# The archive also ends with a copy of the manifest, so it is complete wherever it is copied.
backup() {
  local before after
  umask 077
  "$guard" intact
  require_own_server
  partial=$1.part
  scratch=$(mktemp -d)
  trap 'rm -rf "$partial" "$scratch"' EXIT
  before=$(server_status Handler_delete)
  "$data_program" capture "$scratch/$MANIFEST" "$0" "$declared" stream "$partial"
  after=$(server_status Handler_delete)
  {
    echo "note deleted-rows $((after > before ? after - before : 0))"
    sql <<<"SELECT CONCAT('note lower-case-names ', @@lower_case_table_names)"
    echo "note volume $(findmnt --noheadings --first-only --output TARGET --target "$data")"
    outside_entries | sed 's/^/note outside /'
  } >>"$scratch/$MANIFEST"
  env -C "$scratch" mbstream -c "$MANIFEST" | zstd -q >>"$partial"
  mkdir -p "${2%/*}"
  cp "$scratch/$MANIFEST" "$2"
  sync "$partial" "$2"
  mv "$partial" "$1"
  sync "${1%/*}"
}

# usage: scheduled_backup DIRECTORY KEEP
scheduled_backup() {
  local name
  name=mariadb-$(date -u +%Y%m%dT%H%M%SZ).xb.zst
  rm -f "$1"/mariadb-*.xb.zst.part
  backup "$1/$name" "$1/.manifests/$name"
  "$data_program" rotate "$1" "$2" 'mariadb-[0-9]*Z.xb.zst'
}
