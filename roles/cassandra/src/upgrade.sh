#!/bin/sh
# The variables come from node.conf.
# shellcheck disable=SC1091,SC2154
# usage: cassandra-upgrade
# Runs before each start of a member, and is idempotent. If another version last ran on the data, it takes the snapshot
# before-VERSION, or rejects a downgrade. The server is stopped at this point, so this also covers members that could
# not be drained.
set -eu
. /etc/cassandra/node.conf
data=/var/lib/cassandra

minor() { echo "$1" | cut -d . -f 1,2; }
# An interrupted apply may have switched the release and not yet written node.conf.
installed=$(find "$release/lib/" -name '*cassandra*.jar' 2>/dev/null |
  sed -En 's,.*/(apache-cassandra|cassandra-all)-([0-9]+\.[0-9]+\.[0-9]+)\.jar$,\2,p' | head -n 1)
installed=${installed:-$version}
[ -s "$data/version" ] || exit 0
last=$(cat "$data/version")
[ "$last" != "$installed" ] || exit 0
[ "$(printf '%s\n' "$(minor "$last")" "$(minor "$installed")" | sort -V | tail -n 1)" = "$(minor "$installed")" ] ||
  die "The data on $name was written by Cassandra $last, and $installed cannot read it. Apply the site with $last again."

# Marks the last steps of controller upgrade as due.
[ "$(minor "$last")" = "$(minor "$installed")" ] || : >"$data/upgrade-unfinished"

tag=before-$installed
# After a first attempt to start, the files may already be those of the new version.
[ "$(cat "$data/snapshot-taken" 2>/dev/null)" != "$last $installed" ] || exit 0
# Secondary indexes are in subdirectories whose names start with a dot.
link_files() {
  mkdir -p "$2" && find "$1" -mindepth 1 -maxdepth 1 -type f -exec cp -lf -t "$2" {} +
}
snapshot() {
  table=$1
  link_files "$table" "${table}snapshots/$tag" || die "Cannot take the snapshot $tag of $table. Check the free disk space."
  for index in "$table".[!.]*/; do
    [ ! -d "$index" ] || link_files "$index" "${table}snapshots/$tag/$(basename "$index")" ||
      die "Cannot take the snapshot $tag of $index. Check the free disk space."
  done
}
for folder in $(echo "$data_dirs" | tr ',' ' '); do
  for found in "$folder"/*/*/; do [ ! -d "$found" ] || snapshot "$found"; done
  sync -f "$folder"
done
# A member that was not drained has its latest writes only in the commit log, which may be on another file system.
for segment in "$commitlog_dir"/CommitLog-*; do
  [ -f "$segment" ] || continue
  mkdir -p "$data/$tag-commitlog"
  cp -lf "$segment" "$data/$tag-commitlog/" 2>/dev/null || cp -f "$segment" "$data/$tag-commitlog/" ||
    die "Cannot copy the commit log to $data/$tag-commitlog. Check the free disk space."
done
sync -f "$data"
echo "$last $installed" >"$data/snapshot-taken"
