#!/bin/sh
# The variables come from node.conf.
# shellcheck disable=SC1091,SC2154
# Backs up and restores a member's data.
#
# On restore, every member imports all backups (nodetool import), and nodetool cleanup then drops the rows it does not
# own. This works for any number of hosts, and needs no repair because every replica of a row reaches every owner. The
# cost is disk space: each member holds all data until the end. sstableloader would send rows only to their owners, but
# it needs a login on its command line, a member's key, and a driver that some releases lack.
# A restore from a repository imports less if it can: see host/repository/select-files.ts.
#
# usage: cassandra-backup TASK
# Every task is idempotent.
#   hold               snapshots this member's data and the schema, and writes its manifest
#   pack FILE [N OF]   archives the whole snapshot, or part N of OF parts
#   seal FILE PART…    archives the schema and the names of all parts; runs last
#   let-go             deletes the snapshot
#   begin-restore      marks this member's data as incomplete until settle has run
#   schema [--copies=MAX] FILE
#                      creates the sealed schema with at most MAX replicas
#   adopt-mode FILE    switches to the storage mode that one member's archive needs
#   take-in FILE       imports one member's archive
#   stage BYTES        prints an empty directory with room for a download
#   load DIR           imports the tables in DIR/KEYSPACE/TABLE-ID
#   settle             drops the rows that this member does not own, enables compaction and ends the restore
set -eu
# The sync of uutils flushes every disk and ignores write errors.
if command -v gnusync >/dev/null; then sync() { gnusync "$@"; }; fi
. /etc/cassandra/node.conf
data=/var/lib/cassandra tag=rolecall-backup held=/var/backups/cassandra/held
# Incoming files must be on the file system of the data, and in a directory that the server may write to.
staging=$first_data/.coming
case "$first_data" in
  "$data"/*) [ "$(stat -Lc %d "$first_data" 2>/dev/null)" != "$(stat -Lc %d "$data")" ] || staging=$data/coming ;;
esac

nodetool() { /usr/local/bin/nodetool "$@"; }
cql() { /usr/local/lib/rolecall/cassandra-cql "$@"; }
as_cassandra() { runuser -u cassandra -- "$@"; }
has_feature() { case ",$lacks," in *",$1,"*) return 1 ;; esac }
require_space() {
  free=$(df --output=avail -B 1 "$1" | tail -n 1)
  [ "$free" -gt "$2" ] || die "Not enough disk space in $1: $free bytes free, $2 needed."
}

take_snapshot() {
  [ ! -e "$data/restore-unfinished" ] ||
    die "A restore is unfinished on $name, so a backup would be incomplete. Rerun controller restore to finish it."
  delete_snapshot
  umask 077
  mkdir -p "$held"
  ! has_feature describe || printf 'DESCRIBE SCHEMA WITH INTERNALS\0' | cql --zero >"$held/schema"
  triggers=$(echo 'SELECT trigger_name FROM system_schema.triggers' | cql --consistency ONE)
  [ -z "$triggers" ] || echo "warning: the backup omits these triggers: $(echo "$triggers" | paste -sd ' ') [code: backup_omits_settings]" >&2
  nodetool snapshot -t "$tag" >/dev/null
  /usr/local/sbin/rolecall-data-cassandra describe >"$held/manifest"
  has_feature describe || /usr/local/lib/rolecall/cassandra-describe "$tag" >"$held/schema"
  running_version=$(nodetool version | sed -n 's/^ReleaseVersion: //p')
  [ -n "$running_version" ] || die "nodetool version failed on $name, so the backup could not record its version."
  list_snapshot >"$held/files"
  # Every member has at least the tables of system_auth, even if they are empty.
  [ -s "$held/files" ] || die "The snapshot $tag on $name contains no files. See journalctl -u cassandra."
  count_files >>"$held/manifest"
  # shellcheck disable=SC2046 # The paths contain no spaces.
  sync -f "$held" $(data_directories)
  printf '%s\n' "member=$name" "datacenter=$datacenter" "version=$running_version" "held=$(date -u +%Y%m%dT%H%M%SZ)" "mode=$(storage_mode)" >"$held/about.part"
  mv "$held/about.part" "$held/about"
}
# These are notes, not counts, because compaction changes them while the data stays the same.
count_files() {
  tr '\0' '\n' <"$held/files" | awk -F / '
    { bytes += $1 }
    /-Data\.db$/ {
      table = $(NF - 4) "." $(NF - 3)
      sub(/-.*/, "", table)
      sstables[table]++
    }
    END {
      printf "note bytes %.0f\n", bytes
      for (table in sstables) print "note sstables." table, sstables[table]
    }' | sort
}
storage_mode() { sed -n 's/^storage_compatibility_mode: "\{0,1\}\([A-Z_0-9]*\).*/\1/p' /run/cassandra/cassandra.yaml 2>/dev/null || :; }
delete_snapshot() {
  rm -f "$held/about"
  nodetool clearsnapshot -t "$tag" >/dev/null
  rm -rf "$held"
}
require_snapshot() { [ -e "$held/about" ] || die "The snapshot for this backup no longer exists on $name. Abandon this backup and start a new one."; }

# Lists KEYSPACE/TABLE-ID/snapshots/TAG for all tables that Cassandra does not recreate itself. This includes users. If
# the new cluster has the same superuser, its newer row wins.
folders() {
  # shellcheck disable=SC2035 # No keyspace begins with a dash.
  find * -mindepth 3 -maxdepth 3 -type d -path "*/snapshots/$tag" ! -path 'system/*' ! -path 'system_schema/*' \
    ! -path 'system_traces/*' ! -path 'system_distributed/*' -print0 | sort -z
}
data_directories() { echo "$data_dirs" | tr ',' '\n'; }
# Lists SIZE PATH for the files in all data directories. Their names are unique, because a table numbers its SSTables.
list_snapshot() {
  for top in $(data_directories); do
    # shellcheck disable=SC2016 # The inner shell expands these.
    (cd "$top" && folders | xargs -0 -r sh -c 'find "$@" -type f ! -path "*/.*" -printf "%s $0/%p\0"' "$top") || return
  done | sort -z -k 2
}
# Lists the files of one part. Parts are in name order and about equal in size. An SSTable is never split, because
# Cassandra imports it as a whole. Indexes are rebuilt instead.
files() {
  tr '\0' '\n' <"$held/files" | awk -v part="$1" -v parts="$2" '
    {
      sstable = path[NR] = substr($0, length($1) + 2)
      sub(/-[^-\/]*$/, "", sstable)
      offset[NR] = sstable == previous ? offset[NR - 1] : total
      previous = sstable
      total += $1
    }
    END {
      for (i = 1; i <= NR; i++) {
        number = total ? int(offset[i] / total * parts) + 1 : 1
        if ((number > parts ? parts : number) == part) printf "%s%c", path[i], 0
      }
    }'
}
# Compares each SSTable with the CRC-32 that Cassandra wrote for it. gzip ends its output with the same checksum.
verify_checksums() {
  # shellcheck disable=SC2016 # The inner shell expands these.
  files "$1" "$2" | xargs -0 -r sh -c 'for file; do
    digest=${file%-Data.db}-Digest.crc32
    [ -e "$digest" ] || continue
    [ "$(gzip -1 <"$file" | tail -c 8 | od -An -N4 -tu4 --endian=little | tr -d " ")" = "$(cat "$digest")" ] ||
      { echo "$file does not match its checksum." >&2; exit 255; }
  done' sh
}
# Appends the files of a part that are in one data directory to the archive, and verifies them by reading them back.
add_files() {
  files "$2" "$3" | tr '\0' '\n' |
    awk -v top="$4/" 'index($0, top) == 1 { printf "%s%c", substr($0, length(top) + 1), 0 }' >"$held/batch"
  [ -s "$held/batch" ] || return 0
  # tar exits 1 if Cassandra removes its own hard link to a file meanwhile. The content never changes.
  tar -C "$4" -rf "$1" --transform="s,/snapshots/$tag,," --null -T "$held/batch" || [ $? -eq 1 ]
  sync "$1"
  sed -z "s,/snapshots/$tag,," "$held/batch" >"$held/names"
  changed=$(tar -df "$1" -C "$4" --transform="s,/\([^/]*\)\$,/snapshots/$tag/\1," --null -T "$held/names" 2>&1 | grep -v 'Mod time differs' || :)
  [ -z "$changed" ] || die "The archive does not match the snapshot on $name: $changed"
}
pack() {
  require_snapshot
  umask 077
  # Names only, because Cassandra rewrites index summaries in place.
  [ "$(list_snapshot | cut -z -d ' ' -f 2- | cksum)" = "$(cut -z -d ' ' -f 2- "$held/files" | cksum)" ] ||
    die "The snapshot $tag on $name has changed or was deleted since it was taken. Start another backup."
  verify_checksums "${2:-1}" "${3:-1}" ||
    die "$name has a corrupt SSTable, which no restore would accept. Run nodetool scrub and a repair there, then start another backup."
  require_space "$(dirname "$1")" "$(files "${2:-1}" "${3:-1}" | xargs -0 -r stat -c %s | awk '{ sum += $1 } END { printf "%.0f", sum }')"
  rm -f "$1.part"
  for top in $(data_directories); do add_files "$1.part" "${2:-1}" "${3:-1}" "$top"; done
  tar -C "$held" -rf "$1.part" about
  sync "$1.part"
  mv "$1.part" "$1"
}

seal() {
  require_snapshot
  umask 077
  file=$1
  shift
  {
    cat "$held/about"
    echo "parts=$*"
  } >"$held/whole"
  tar -C "$held" -cf "$file.part" schema whole
  sync "$file.part"
  mv "$file.part" "$file"
}

schema() {
  max_replicas=9999
  case "$1" in --copies=*) max_replicas=${1#*=} && shift ;; esac
  folder=$(mktemp -d)
  trap 'rm -rf "$folder"' EXIT
  tar -C "$folder" -xf "$1" schema
  /usr/local/lib/rolecall/cassandra-admin schema-statements "$max_replicas" <"$folder/schema" >"$folder/statements"
  if has_feature alter-if; then cql --zero <"$folder/statements"; else cql --zero --repeated <"$folder/statements"; fi
}

# Only a member with the same storage mode loads the files of an upgraded 5.0. If the site sets a mode, that one stays.
adopt_storage_mode() {
  case "$(tar -xOf "$1" about 2>/dev/null | sed -n 's/^mode=//p')" in UPGRADING | NONE) ;; *) return 0 ;; esac
  [ -n "$(storage_mode)" ] || /usr/local/lib/rolecall/cassandra-major set-mode NONE
}
begin_restore() {
  as_cassandra touch "$data/restore-unfinished"
  sync "$data"
}
prepare_staging() {
  rm -rf "$staging"
  require_space "${staging%/*}" "$1"
  as_cassandra mkdir -m 700 "$staging"
}
# Only root can read a download in progress. Cassandra's startup checks skip directories that are called backups.
prepare_download() {
  prepare_staging "$1"
  as_cassandra mkdir "$staging/backups"
  echo "$staging/backups"
}
import_archive() {
  adopt_storage_mode "$1"
  prepare_staging "$(stat -c %s "$1")"
  as_cassandra tar -C "$staging" -xf - <"$1"
  import_tables "$staging"
  rm -f "$1"
}
import_tables() {
  # Compaction would purge expired tombstones, but a later part may still contain the rows they delete.
  # The marker keeps it disabled after a restart.
  begin_restore
  nodetool disableautocompaction
  for folder in "$1"/*/*/; do
    folder=${folder%/}
    [ -d "$folder" ] || continue
    [ -n "$(find "$folder" -name '*-Data.db')" ] || continue
    keyspace=$(basename "$(dirname "$folder")") table=$(basename "$folder")
    /usr/local/lib/rolecall/cassandra-import "$keyspace" "${table%-*}" "$folder"
  done
  left=$(find "$1" -name '*-Data.db')
  [ -z "$left" ] || die "Cassandra did not import these files: $left"
  rm -rf "$staging"
}
finish_restore() {
  nodetool cleanup
  rm -f "$data/restore-unfinished"
  sync "$data"
  nodetool enableautocompaction
  rm -rf "$staging" /var/backups/cassandra/incoming
}

task=${1:-}
[ "$#" -eq 0 ] || shift
case "$task" in
  hold) take_snapshot ;;
  pack) pack "$@" ;;
  seal) seal "$@" ;;
  let-go) delete_snapshot ;;
  begin-restore) begin_restore ;;
  schema) schema "$@" ;;
  adopt-mode) adopt_storage_mode "$@" ;;
  take-in) import_archive "$@" ;;
  stage) prepare_download "$1" ;;
  load) import_tables "$1" ;;
  settle) finish_restore ;;
  *) die "usage: cassandra-backup TASK, see $0" ;;
esac
