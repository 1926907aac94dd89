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
  log=$({ mariadb-backup --backup --stream=xbstream --target-dir=/tmp | zstd -q >"$1"; } 2>&1) || die "$(tail -n 20 <<<"$log")"
  [[ ! $log =~ $hidden ]] || die "A backup with $data/${BASH_REMATCH[2]} in it could not be restored. Move that directory away."
  grep -iwE 'warning|error' <<<"$log" >&2 || true
}

# A count that did not change needs no margin, and retention must not compare the estimated share of a count.
refine_counts() {
  awk '
    $1 == "count" && sub(/\/estimated$/, "", $2) { $0 = "note estimated " $2 " " ($4 > $3 ? $4 : $3) }
    $1 == "count" && NF == 4 && $3 == $4 { $0 = "count " $2 " " $3 }
    { print }'
}

# usage: backup FILE MANIFEST
# The archive also ends with a copy of the manifest, so it is complete wherever it is copied.
backup() {
  local before after file
  umask 077
  "$guard" intact
  require_own_server
  file=$(option file_key_management_filename)
  [ -z "$file" ] || echo "warning: the backup does not include $file, which a restore needs. Keep a copy of it on another host." >&2
  partial=$1.part
  scratch=$(mktemp -d)
  trap 'rm -rf "$partial" "$scratch"' EXIT
  before=$(removals)
  "$data_program" capture "$scratch/captured" "$0" "$declared" stream "$partial"
  after=$(removals)
  {
    refine_counts <"$scratch/captured"
    awk '{ printf "note removals %.0f %.0f\n", ($3 > $1 ? $3 - $1 : 0), ($4 > $2 ? $4 - $2 : 0) }' <<<"$before $after"
    sql <<<"SELECT CONCAT('note lower-case-names ', @@lower_case_table_names)"
    echo "note volume $(findmnt --noheadings --first-only --output TARGET --target "$data")"
    for file in "${UPGRADE_FILES[@]}"; do
      [ ! -f "$data/$file" ] || echo "note $file $(head -c 100 "$data/$file" | tr -dc '[:graph:]')"
    done
    outside_entries | sed 's/^/note outside /'
  } >"$scratch/$MANIFEST"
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
