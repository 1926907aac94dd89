#!/bin/sh
# usage: find PLACE…    Names each Elasticsearch and OpenSearch of this host that is not this role's, a line each; ends with 1 where there is none.
#   runs USER UNIT       a server that runs, and in which unit or container
#   rests UNIT           a unit that would start one, and does not run
#   conf DIRECTORY       where a running server has its settings and its keystore
#   unreplicated INDEX   an index without replicas
#   says WHAT JSON       what the server at the first place that answers tells of itself; a place is an address with a port
set -u
own=/usr/local/lib/rolecall/elasticsearch-member
unit=elasticsearch.service
units=/etc/systemd/system
ours() { [ "$1" = "$unit" ] && grep -qs "$own" "$units/$unit"; }

# By the server's own words. Ours has its programs in a folder for each release; one that was there before it may run on under its unit.
run=$(
  grep -lsaE 'org\.(elasticsearch|opensearch)\.bootstrap' /proc/[0-9]*/cmdline | while read -r each; do
    process=${each%/cmdline}
    name=$(sed -n 's|.*/||p' "$process/cgroup" 2>/dev/null | tail -n 1)
    ours "$name" && grep -qsa '/opt/elasticsearch/[^/]*/lib' "$each" && continue
    echo "runs $(stat -c %U "$process") ${name:-no unit}"
  done | sort -u
)
rest=$(
  for folder in "$units" /run/systemd/system /usr/local/lib/systemd/system /usr/lib/systemd/system /lib/systemd/system; do
    grep -lsE '^ExecStart=.*(bin/(elasticsearch|opensearch|systemd-entrypoint)( |$)|(docker|podman) .*(elasticsearch|opensearch))' "$folder"/*.service
  done | while read -r file; do
    name=${file##*/}
    ours "$name" || printf '%s\n' "$run" | grep -q " $name\$" || echo "rests $name"
  done | sort -u
)
[ -n "$run$rest" ] || exit 1
[ -z "$run" ] || printf '%s\n' "$run"
[ -z "$rest" ] || printf '%s\n' "$rest"
[ -n "$run" ] || exit 0
# Elasticsearch 8 has this option on its launcher, not on the server's own process.
cat /proc/[0-9]*/cmdline 2>/dev/null | tr '\0' '\n' | sed -nE 's/^-D(es|opensearch)\.path\.conf=/conf /p' | sort -u

get() { curl --silent --fail --max-time 5 "$url$1"; }
for place in "$@"; do
  url=http://$place
  about='cluster_name,nodes.*.name,nodes.*.version,nodes.*.transport_address,nodes.*.settings,nodes.*.plugins.name,nodes.*.jvm.mem.heap_max_in_bytes'
  node=$(get "/_nodes/_local/settings,plugins,jvm?flat_settings=true&filter_path=$about") || continue
  echo "says node $node"
  echo "says state $(get '/_cluster/state/master_node,nodes,version?filter_path=cluster_uuid,master_node,nodes.*.name&master_timeout=3s')"
  echo "says health $(get '/_cluster/health?filter_path=status&master_timeout=3s')"
  get '/_cat/indices?h=index,rep&expand_wildcards=all' | awk '$2 == "0" && ++n <= 100 { print "unreplicated", $1 }'
  exit 0
done
exit 0
