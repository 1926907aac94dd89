#!/bin/sh
# Prints the node's settings for `liveSettings`. Later lines win, as cluster settings do over the settings file.
# shellcheck disable=SC2154 # See client.sh.

# usage: print_settings PATH [WAITING_FOR]
# In a pretty reply, each setting and each item of a list has a line of its own.
print_settings() {
  reply=$(get "$here" "$1&flat_settings=true&pretty")
  printf '%s\n' "$reply" | awk -F '"' -v reason="${2:-}" '
    function unquote(text) {
      gsub(/^ *"|",?$/, "", text)
      return tolower(text)
    }
    $3 == " : " { print $2 "\t" unquote(substr($0, index($0, " : ") + 3)) "\t" reason }
    $3 ~ /^ : \[/ {
      name = $2
      items = ""
    }
    NF > 1 && $3 !~ /^ : / { items = items "," unquote($0) }
    /\],?$/ { print name "\t" substr(items, 2) "\t" reason }'
}

print_settings '/_nodes/_local/settings?filter_path=nodes.*.settings'
# The arguments name settings whose values cannot be compared.
for name; do
  case $name in
    # These can be cluster settings. If the API hides one, it would also hide an override, so it stays unchecked.
    xpack.notification.* | xpack.monitoring.exporters.* | xpack.security.*.filter.* | cluster.*)
      case $reply in *"\"$name\" : "*) ;; *) continue ;; esac
      ;;
  esac
  printf '%s\tUNREAD\t\n' "$name"
done
for scope in persistent transient; do
  print_settings "/_cluster/settings?filter_path=$scope&master_timeout=3s" \
    "you to set the $scope cluster setting to null with PUT /_cluster/settings"
done
