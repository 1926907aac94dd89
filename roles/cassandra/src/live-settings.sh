#!/bin/sh
# usage: live-settings DECLARED
# Prints the server's settings for `liveSettings`. DECLARED has lines of NAME<tab>VALUE. nodetool changes a setting's
# unit along with its value, so a value that equals the declared one is printed in the site's spelling.
set -eu
rows=$(echo 'SELECT name, value FROM system_views.settings' | timeout 20 /usr/local/lib/rolecall/cassandra-cql --consistency ONE)
printf '%s\n' "$1" --- "$rows" | awk -F '\t' '
  BEGIN {
    count = split("ns 1 us 1e3 ms 1e6 s 1e9 m 60e9 h 3600e9 d 86400e9 b 1 kib 1024 mib 1048576 gib 1073741824", words, " ")
    for (i = 1; i < count; i += 2) factor[words[i]] = words[i + 1]
    factor[""] = 1
  }
  function normalize(value, unit) {
    # The server prints these periods in seconds, without a unit.
    if ($1 ~ /_cache_save_period$/ && value ~ /^[0-9]+$/) value = value "s"
    unit = value = tolower(value)
    sub(/\/s$/, "", unit)
    if (!sub(/^[0-9]+(\.[0-9]+)?(e-?[0-9]+)?/, "", unit) || !(unit in factor)) return value
    return sprintf("%.12g", value * factor[unit])
  }
  $0 == "---" { is_live = 1 }
  !is_live { declared[$1] = $2 }
  is_live && $1 in declared { print $1 "\t" (normalize($2) == normalize(declared[$1]) ? declared[$1] : $2) }'
