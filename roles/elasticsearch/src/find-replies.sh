#!/bin/sh
# Continues find.sh: queries the running server at each URL.

anonymous() { curl --silent --show-error --fail --max-time 5 ${authority:+--cacert "$authority"} "$@"; }
# In curl's configuration, quotes and backslashes must be escaped.
get() {
  { [ -n "$open" ] || sed -e 's/[\\"]/\\&/g' -e 's/^/user = "elastic:/' -e 's/$/"/' /etc/elasticsearch/password; } 2>/dev/null |
    anonymous -K - "$url$1"
}
is_reported=
for url in "$@"; do
  open=$(anonymous "$url/_nodes/_local/http?filter_path=cluster_name" 2>/dev/null)
  about='cluster_name,nodes.*.name,nodes.*.version,nodes.*.roles,nodes.*.transport_address,nodes.*.settings,nodes.*.plugins.name,nodes.*.jvm.mem.heap_max_in_bytes'
  node=$(get "/_nodes/_local/settings,plugins,jvm?flat_settings=true&filter_path=$about" 2>&1) || {
    echo "failed $url $node" | head -n 1
    continue
  }
  [ -z "$is_reported" ] || continue
  is_reported=1
  [ -z "$open" ] || echo open
  echo "says node $node"
  echo "says state $(get '/_cluster/state/master_node,nodes,version?filter_path=cluster_uuid,master_node,nodes.*.name&master_timeout=3s')"
  echo "says health $(get '/_cluster/health?filter_path=status&master_timeout=3s')"
  { get '/_cat/indices?h=index,rep&expand_wildcards=all' || get '/_cat/indices?h=index,rep'; } 2>/dev/null |
    awk '$2 == "0" && ++n <= 100 { print "unreplicated", $1 }'
done
exit 0
