#!/bin/sh
# Replaces an index with a copy in the running version's format, which the next major version can open.
# shellcheck disable=SC2154 # See client.sh.

# Settings that describe one particular index, or that newer indexes do not have.
PRIVATE_SETTINGS='^"(archived\.|index\.(uuid|creation_date|provided_name|version\.|history\.uuid|resize\.|shrink\.|routing\.allocation\.initial_recovery|blocks\.|verified_|soft_deletes\.enabled|translog\.retention\.|mapper\.dynamic))'

count() { call POST "/$1/_refresh" >/dev/null && call GET "/$1/_count" | grep '"failed":0' | sed 's/.*"count":\([0-9]*\).*/\1/' | grep .; }
block_writes() { call PUT "/$old/_settings" "{\"index.blocks.write\":$1}" | grep -q '"acknowledged":true'; }
index_uuid() { field "$(call GET "/$1/_settings/index.uuid?flat_settings=true")" index.uuid; }

# usage: inspect_index NAME
# Sets `old` and `new`, and reads the old index's definition.
inspect_index() {
  case "$1" in .* | _* | -* | *[*,/?\ ]*) die "$1 is not the name of one ordinary index" ;; esac
  call GET "/$1?flat_settings=true" >"$work/index"
  old=$(members_at 1 <"$work/index" | cut -d '"' -f 2)
  case "$old" in .* | *[[:space:]]*) die "$1 is a data stream or an alias of several indexes: name one ordinary index" ;; esac
  major=$(running_version | cut -d . -f 1)
  [ "$major" != 6 ] || die "this command needs Elasticsearch 7 or later. For an index from version 5, use POST /_reindex"
  new=${old%-reindexed-v[0-9]*}-reindexed-v$major
  [ "$new" != "$old" ] || { echo "$old has already been reindexed."; exit 0; }
  state=$(call GET "/_cat/indices/$old?h=status")
  case "$state" in *close*) die "$old is closed. Open it first with POST /$old/_open, or delete it" ;; esac
  for part in aliases mappings settings; do
    members_at 2 <"$work/index" | sed -n "s/^\"$part\"://p" >"$work/$part"
    [ -s "$work/$part" ] || die "the cluster did not report the $part of $old"
  done
  ! members_at 1 <"$work/mappings" | grep -q '^"_source":' ||
    die "$old does not store its documents in full, so a copy would lose fields: rebuild it from your application's data"
  ! grep -qE '"index\.(final_pipeline|lifecycle\.name|plugins\.index_state_management\.[a-z_]*)"' "$work/settings" ||
    die "$old has a final pipeline or a lifecycle policy, which would also act on the copy: remove that setting first"
}

# A copy from an interrupted attempt is replaced. Any other index of that name is left alone.
create_copy() {
  if exists "$new"; then
    [ "$(cat "$attempt" 2>/dev/null)" = "$(index_uuid "$new")" ] || die "$new already exists. If it is left from an attempt on another node, delete it"
    call DELETE "/$new" >/dev/null
  fi
  printf '{"mappings":%s,"settings":{%s}}' "$(cat "$work/mappings")" \
    "$(members_at 1 <"$work/settings" | grep -vE "$PRIVATE_SETTINGS" | paste -sd, -)" >"$work/create"
  call PUT "/$new" "@$work/create" >/dev/null
  index_uuid "$new" >"$attempt"
  # An index template may have added aliases, through which clients would see each document twice.
  (call DELETE "/$new/_alias/*") >/dev/null 2>&1 || :
}

# Prints a sequence number up to which every copy of every shard has all operations.
checkpoint() {
  call GET "/$old/_stats/docs?level=shards&filter_path=**.global_checkpoint" >"$work/stats"
  grep -oE 'checkpoint":-?[0-9]+' "$work/stats" | cut -d : -f 2 | sort -n | head -n 1 | grep .
}

# In one atomic step, deletes the old index and gives its name and aliases to the new one.
switch_to_copy() {
  {
    printf '{"actions":[{"remove_index":{"index":"%s"}},{"add":{"index":"%s","alias":"%s"}}' "$old" "$new" "$old"
    members_at 1 <"$work/aliases" | sed -e 's/^\("[^"]*"\):{/\1,/' -e 's/,}$/}/' -e "s/^/,{\"add\":{\"index\":\"$new\",\"alias\":/" -e 's/$/}/'
    echo ']}'
  } >"$work/switch"
  call POST /_aliases "@$work/switch" >/dev/null
}

end_reindex() {
  # If the switch succeeded, this reaches the new index and changes nothing.
  [ -z "$unblock" ] || (block_writes null) || echo "Writes to $old are still blocked. Remove its setting index.blocks.write." >&2
  rm -rf "$work"
}

# usage: reindex INDEX [blocked]
# Copies the documents while clients write, then blocks writes to copy what has changed. With "blocked", writes are
# blocked throughout.
reindex() {
  case "$2" in '' | blocked) ;; *) die "usage: reindex INDEX [blocked]" ;; esac
  attempt=$config/reindex-attempt unblock='' changed='{"match_all":{}}'
  exec 9<"$config"
  flock -n 9 || die "another reindex is running on this node"
  work=$(mktemp -d -p /var/tmp)
  trap end_reindex EXIT
  trap 'exit 1' HUP INT TERM
  inspect_index "$1"
  ! grep -qE '"index\.blocks\.[a-z_]*":"true"' "$work/settings" || die "$old has a block. Remove its settings index.blocks.* first, and add them again afterwards"
  why=$(whole 1) || die "the cluster is not healthy: $why"
  create_copy
  if [ -z "$2" ]; then
    changed="{\"range\":{\"_seq_no\":{\"gt\":$(checkpoint)}}}"
    documents=$(count "$old")
    echo "Copying $documents documents from $old to $new."
    copy_documents '{"match_all":{}}'
  fi
  wait_whole 1
  echo "Blocking writes to $old."
  unblock=1
  # Unlike the setting, this waits for the writes that are under way.
  call PUT "/$old/_block/write" | grep -q '"shards_acknowledged":true' || die "not every shard of $old confirmed the block"
  inspect_index "$old"
  # Clients may have added fields in the meantime.
  call PUT "/$new/_mapping" "@$work/mappings" >/dev/null
  documents=$(count "$old")
  copy_documents "$changed"
  [ "$(count "$new")" = "$documents" ] || delete_extra_documents
  [ "$(count "$new")" = "$documents" ] || die "$new does not have the $documents documents of $old, which stays in use"
  switch_to_copy
  rm -f "$attempt"
  echo "$old is now an alias of $new, with $documents documents."
}
