#!/bin/sh
# The variables come from node.conf.
# shellcheck disable=SC1091,SC2154
# usage: cassandra-import KEYSPACE TABLE DIR…
# Moves the SSTables in these directories into a table on this member. nodetool import skips files in a format that the
# server cannot read, and still exits 0. This script fails unless every file was loaded. It also loads rows that other
# members own, so run nodetool cleanup afterwards.
set -eu
# The sync of uutils flushes every disk and ignores write errors.
if command -v gnusync >/dev/null; then sync() { gnusync "$@"; }; fi
. /etc/cassandra/node.conf

as_cassandra() { runuser -u cassandra -- "$@"; }
sstables() { find "$@" -maxdepth 1 -name '*-Data.db'; }

verify_checksums() {
  for file in "$1"/*-Data.db; do
    digest=${file%-Data.db}-Digest.crc32
    [ ! -e "$digest" ] || [ "$(gzip -1 <"$file" | tail -c 8 | od -An -N4 -tu4 --endian=little | tr -d ' ')" = "$(cat "$digest")" ] ||
      die "$file does not match its checksum."
  done
}
# Prints a generation far above those in use. A server that starts while files are staged continues from their numbers.
free_generation() {
  for top in $(echo "$data_dirs" | tr ',' ' '); do
    [ ! -d "$top/$keyspace/$table-$id" ] || ls "$top/$keyspace/$table-$id"
  done | awk -F - -v free=1900000000 '/-Data\.db$/ && $2 + 100000 > free { free = $2 + 100000 } END { printf "%d\n", free }'
}
# Links or copies a file. It appears whole, and never replaces another.
place() {
  as_cassandra ln "$1" "$2" 2>/dev/null ||
    { as_cassandra cp "$1" "$target/.copy" && sync "$target/.copy" && as_cassandra ln "$target/.copy" "$2" && rm "$target/.copy"; }
}
# Data.db goes last, because the server ignores the other components at startup until it exists.
stage() {
  name=$(basename "$1" | sed -E "s/-[0-9]+-/-$2-/")
  echo "$name" | as_cassandra tee "$target/.staging" >/dev/null || return
  for part in "$1"-*; do
    [ "$part" = "$1-Data.db" ] || place "$part" "$target/$name${part#"$1"}" || return
  done
  place "$1-Data.db" "$target/$name-Data.db" && staged="$staged $name"
}
# nodetool refresh fails on an SSTable that is only partly staged.
clean_staging() {
  partial=$(grep -sxE '[a-z]+-[0-9]+-big' "$target/.staging") || partial=
  [ -z "$partial" ] || [ -e "$target/$partial-Data.db" ] || as_cassandra rm -f "$target/$partial"-*
  rm -f "$target/.staging" "$target/.copy"
}
# 3.11 loads files from the table's own directory, and renumbers them. The originals stay until it has done so.
refresh() {
  id=$(table_id)
  [ -n "$id" ] || die "The table $keyspace.$table does not exist."
  target=$first_data/$keyspace/$table-$id staged='' started_at=$(date +%s)
  exec 9<"$target"
  flock -n 9 || die "Another import into $keyspace.$table is running. Try again once it has finished."
  for folder; do verify_checksums "$folder"; done
  clean_staging
  trap clean_staging EXIT
  # Count down, so that a server that starts during this loop numbers its own files above all of these.
  number=$(($(free_generation) + $(for folder; do sstables "$folder/"; done | wc -l)))
  for folder; do
    for file in "$folder"/*-Data.db; do
      stage "${file%-Data.db}" "$number" || return
      number=$((number - 1))
    done
  done
  sync -f "$target" && /usr/local/bin/nodetool refresh "$keyspace" "$table" || return
  # It logs the files that it cannot read, and exits with 0.
  for name in $staged; do [ ! -e "$target/$name-Data.db" ] || return; done
  ! journalctl -q -o cat -u cassandra --since "@$started_at" | grep -E '^ERROR.*(Cannot read|Corrupt) sstable' >&2 || return
  for folder; do
    for file in "$folder"/*-Data.db; do as_cassandra rm -f "$file" "${file%-Data.db}"-*; done
  done
}
table_id() {
  for kind in table view; do echo "SELECT id FROM system_schema.${kind}s WHERE keyspace_name = '$keyspace' AND ${kind}_name = '$table'"; done |
    /usr/local/lib/rolecall/cassandra-cql --consistency ONE | tr -d -
}
load() {
  case ",$lacks," in
    *,import,*) refresh "$@" ;;
    *) /usr/local/bin/nodetool import -t "$keyspace" "$table" "$@" ;;
  esac
}

[ "$#" -ge 3 ] || die 'usage: cassandra-import KEYSPACE TABLE FOLDER…'
keyspace=$1 table=$2
shift 2
for folder; do
  # The server resolves the path, and its working directory is different.
  case "$folder" in /*) ;; *) die "$folder is not an absolute path." ;; esac
  found=$(sstables "$folder/")
  [ -n "$found" ] || die "$folder contains no SSTables (*-Data.db), so nothing was imported."
done
# The server only renames the files, so they must be on disk before it relies on them.
sync -f "$@"
load "$@" ||
  die "The import into $keyspace.$table failed. See journalctl -u cassandra."
left=$(for folder; do sstables "$folder/"; done)
[ -n "$left" ] || exit 0
case "$left" in
  */o?-*-Data.db* | */d?-*-Data.db*)
    advice="They are in a format of Cassandra 5.0. Use 5.0 with settings: { storage_compatibility_mode: 'NONE' }, apply, and try again."
    ;;
  *) advice='Check that they belong to the user cassandra, and see journalctl -u cassandra.' ;;
esac
die "Cassandra did not load these files into $keyspace.$table: $(printf '%s\n' "$left" | head -n 5 | paste -sd ' ' -). $advice"
