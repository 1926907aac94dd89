#!/bin/sh
# Prints the server's unit, JVM options and configuration, without passwords. Each line starts with a keyword.
# The variables come from survey-server.sh.
# shellcheck disable=SC2154
set -u

# Cassandra looks for its files on the class path.
resource() {
  class_path | tr ':' '\n' | while read -r entry; do [ ! -f "$entry/$1" ] || echo "$entry/$1"; done | head -n 1
}

# A value without quotes ends with its line, or at the next key or the end of an inline map.
hide_passwords() {
  LC_ALL=C awk '!/^[ \t\r]*(#|$)/ {
    sub(/[ \t\r]+$/, "")
    shown = ""
    rest = $0
    while (match(tolower(rest), /(password|secret)[a-z0-9_]*["\047]?[ \t]*:[ \t]+/)) {
      shown = shown substr(rest, 1, RSTART + RLENGTH - 1) "HIDDEN"
      rest = substr(rest, RSTART + RLENGTH)
      if (match(rest, /^("([^"\\]|\\.)*"|\047([^\047]|\047\047)*\047)/)) rest = substr(rest, RLENGTH + 1)
      else if (match(substr(rest, 2), /[ \t]*(,[ \t]+[^ \t]+:|[}][ \t]*,?$)/)) rest = substr(rest, RSTART + 1)
      else rest = ""
    }
    print "yaml " shown rest
  }'
}

settings() {
  echo "unit $(grep -o '[^/]*\.service' "$process/cgroup" | tail -n 1)"
  printf '%s\n' "$arguments" | grep -E '^-(Xmx|javaagent:|D(cassandra|com\.sun\.management)\.)' |
    sed -E 's/((password|secret)[^=]*=).*/\1HIDDEN/I; s/^/option /'
  class_path | tr ':' '\n' | sed -En 's,^(.*)/([^/]*\.jar|\*)$,jars \1,p' | sort -u
  grep -lsE '^\s*(Exec[A-Za-z]*|Type|PIDFile|User|Group|RemainAfterExit)\s*=' /etc/systemd/system/cassandra.service.d/*.conf |
    sed "s/.*/problem & would override the role's unit. Merge it into cassandra.service, or delete it/"
  config=$(property 'cassandra\.config')
  config=${config#file:}
  [ -n "$config" ] || config=$(resource cassandra.yaml)
  [ -f "$config" ] || {
    echo 'problem its cassandra.yaml was not found'
    return
  }
  if grep -q '^[^#]*PRIVATE KEY' "$config"; then
    echo "problem $config contains a private key"
    return
  fi
  echo "config $(realpath -s "$config")"
  hide_passwords <"$config"
  racks=$(resource cassandra-rackdc.properties)
  [ -z "$racks" ] || sed -En 's/^\s*([A-Za-z_0-9]+)\s*[=:]\s*(.*\S)\s*$/snitch \1=\2/p' "$racks"
}

! find_server || settings
