#!/bin/sh
# usage: readiness MAJOR OFFSET
# Lists what may keep the cluster from running the major version MAJOR. OFFSET is the product's offset for version IDs.
# Prints nothing if this node already runs that version, and fails if a check cannot be completed.
#   index NAME ID            an index that is too old, and the version that created it
#   setting NAME             a cluster setting
#   critical|warning TEXT    a finding of the deprecation API
#   no-api                   the server does not have that API
#   checked                  the end of the list
# shellcheck disable=SC2154 # See client.sh.

running=$(field "$(get "$here" '/_nodes/_local/http?filter_path=nodes.*.version')" version)
[ "${running%%.*}" != "$1" ] || exit 0

# Unlike the index APIs, the cluster state includes closed, hidden and system indexes.
state=$(get "$here" '/_cluster/state/metadata?filter_path=cluster_name,metadata.indices.*.settings.index.version.created')
case "$state" in *cluster_name*) ;; *) die "the cluster did not list its indexes" ;; esac
printf '%s\n' "$state" | tr '}' '\n' | sed -n 's/.*"\([^"]*\)":{"settings":{"index":{"version":{"created":"\([0-9]*\)".*/\1 \2/p' |
  awk -v oldest=$(($2 + ($1 - 1) * 1000000)) '$2 < oldest && ++n <= 500 { print "index", $0 }'

reply=$(get "$here" '/_cluster/settings?flat_settings=true')
printf '%s\n' "$reply" | grep -oE '"[a-z][^"]*\.[^"]*":' | tr -d '":' | sed 's/^/setting /'

reply=$(ask --max-time 30 --write-out '\n%{http_code}' "$here/_migration/deprecations?filter_path=error,**.level,**.message")
case "$reply" in
  *200)
    printf '%s\n' "$reply" | sed 's/{"level":"/\n/g' | awk '
      { level = $0; sub(/".*/, "", level); message = $0; sub(/^[a-z]*","message":"/, "", message); sub(/"}.*/, "", message) }
      NR > 1 && level ~ /^(critical|warning)$/ && ++n[level] <= 50 { print level, subject ": " message }
      match($0, /"[^"]*":\[$/) { subject = substr($0, RSTART + 1, RLENGTH - 4) }'
    ;;
  *'no handler found'*400 | *invalid_index_name*400 | *index_not_found*404 | *405) echo no-api ;;
  *) die "the deprecation API failed: $reply" ;;
esac
echo checked
