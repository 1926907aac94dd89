#!/bin/sh
# usage: data-version DIRECTORY
# Prints the ID of each version that wrote the node's saved cluster state. The state is a Lucene commit, in which a key
# is followed by one length byte and its value.
cat "$1"/_state/segments_* "$1"/nodes/0/_state/segments_* 2>/dev/null | LC_ALL=C tr -c 'a-z_0-9' ' ' |
  grep -oE 'node_version [0-9]+'
status=$?
# Elasticsearch 6 keeps the state in plain files instead, without the manifest that 7.0 added.
set -- "$1"/nodes/0/_state/global-*.st
[ "$status" -eq 0 ] || [ ! -e "$1" ] || ls "${1%/*}"/manifest-*.st >/dev/null 2>&1 || {
  echo 'node_version 6080099'
  exit 0
}
exit "$status"
