#!/bin/sh
# HTTP client for the cluster. This is the first part of every script that member-program.ts assembles.
# shellcheck disable=SC2086,SC2154 # member.conf defines the variables, and lists are split into words on purpose.
set -eu
# shellcheck source=/dev/null
. /etc/elasticsearch/member.conf

# Fails a check and prints the reason.
answer_no() {
  echo "$*"
  exit 1
}
list_contains() {
  case " $1 " in *" $2 "*) return 0 ;; esac
  return 1
}
# usage: ask_with PASSWORD_FILE CURL_ARGUMENT…
# In curl's configuration, quotes and backslashes must be escaped.
ask_with() {
  sed -e 's/[\\"]/\\&/g' -e 's/^/user = "elastic:/' -e 's/$/"/' "$1" | {
    shift
    curl -K /etc/elasticsearch/client.curl -K - "$@"
  }
}
# Around a change of the password, the cluster may have another one than the site. See password.sh.
ask() (
  file=/etc/elasticsearch/password
  [ -r $file ] || exec curl -K /etc/elasticsearch/client.curl "$@"
  [ -r $file.next ] || {
    ask_with $file "$@"
    exit
  }
  for file in $file $file.previous $file.next; do
    { error=$(ask_with $file "$@" 2>&1 >&3) && exit || code=$?; } 3>&1
    case "$error" in *'error: 401'*) ;; *) break ;; esac
  done
  echo "$error" >&2
  exit "$code"
)
get() { ask --fail --max-time 8 "$1$2"; }
# usage: field JSON NAME
# Prints the value of a string property.
field() { printf '%s\n' "$1" | sed -n 's/.*"'"$2"'" *: *"\([^"]*\)".*/\1/p'; }
# usage: listed JSON NAME
# Prints a comma-separated setting, separated by spaces.
listed() { field "$1" "$2" | tr ',' ' '; }
# An empty reply must not be mistaken for a cluster without settings.
settings() { get "$1" '/_cluster/settings?flat_settings=true&filter_path=persistent&master_timeout=3s' | grep '^{.*}$'; }
# usage: list_indexes URL QUERY
# Elasticsearch 6 has no hidden indexes, and rejects the parameter that includes them.
list_indexes() {
  get "$1" "/_cat/indices?$2&expand_wildcards=all" 2>/dev/null ||
    { get "$1" '/_nodes/_local/http?filter_path=nodes.*.version' | grep -q '"6\.' && get "$1" "/_cat/indices?$2"; }
}
# A cluster has at least one node, so an empty list is a failure.
node_names() { reply=$(get "$1" '/_cat/nodes?h=name') && printf '%s\n' "$reply" | xargs | grep .; }

EXCLUDED=cluster.routing.allocation.exclude._name
# Nodes that a recipe has removed from the cluster. They stay down if their hosts return.
RETIRED=cluster.metadata.rolecall_retired
export EXCLUDED RETIRED
