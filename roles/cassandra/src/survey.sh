#!/bin/sh
# usage: survey TASK
# Read-only queries that are sent with each plan. Each line of output starts with a keyword.
#   settings     the unit, JVM options and configuration of a Cassandra that can be taken over, without passwords
#   ring JAVA MODULE_OPTIONS
#                its version and nodetool status. This runs that installation's code, so it must not get privileges.
set -u

# Sets `process` and `words` if the user cassandra runs a server that is not a member yet.
find_server() {
  [ ! -e /etc/cassandra/node.conf ] || [ -e /etc/cassandra/taking-over ] || return 1
  for process in /proc/[0-9]*; do
    words=$({ tr '\0' '\n' <"$process/cmdline"; } 2>/dev/null) || continue
    printf '%s\n' "$words" | grep -qxF org.apache.cassandra.service.CassandraDaemon || continue
    awk '/^NSpid:/ { exit NF > 2 }' "$process/status" || continue
    [ "$(stat -c %U "$process")" != cassandra ] || return 0
  done
  return 1
}
property() { printf '%s\n' "$words" | sed -n "s/^-D$1=//p" | tail -n 1; }
class_path() { printf '%s\n' "$words" | sed -n '/^-\(cp\|classpath\)$/ { n; p; }' | tail -n 1; }
# Cassandra looks for its files on the class path.
resource() {
  class_path | tr ':' '\n' | while read -r entry; do [ ! -f "$entry/$1" ] || echo "$entry/$1"; done | head -n 1
}

settings() {
  echo "unit $(grep -o '[^/]*\.service' "$process/cgroup" | tail -n 1)"
  printf '%s\n' "$words" | grep -E '^-(Xmx|javaagent:|D(cassandra|com\.sun\.management)\.)' |
    sed -E 's/((password|secret)[^=]*=).*/\1HIDDEN/I; s/^/option /'
  grep -lsE '^\s*(Exec[A-Za-z]*|Type|PIDFile|User|Group|RemainAfterExit)\s*=' /etc/systemd/system/cassandra.service.d/*.conf |
    sed "s/.*/problem & would override the role's unit. Merge it into cassandra.service, or delete it/"
  config=$(property 'cassandra\.config')
  config=${config#file:}
  [ -n "$config" ] || config=$(resource cassandra.yaml)
  [ -f "$config" ] || { echo 'problem its cassandra.yaml was not found'; return; }
  if grep -q '^[^#]*PRIVATE KEY' "$config"; then echo "problem $config contains a private key"; return; fi
  echo "config $(realpath -s "$config")"
  perl -ne 'next if /^\s*(#|$)/;
    s/((?:password|secret)\w*["\x27]?\s*:\s+)("(?:[^"\\]|\\.)*"|\x27(?:[^\x27]|\x27\x27)*\x27|\S.*?(?=\s*(?:,\s+\S+:|\}\s*,?\s*$|$)))/$1HIDDEN/gi;
    s/\s*\z/\n/; print "yaml $_"' "$config"
  racks=$(resource cassandra-rackdc.properties)
  [ -z "$racks" ] || sed -En 's/^\s*([A-Za-z_0-9]+)\s*[=:]\s*(.*\S)\s*$/snitch \1=\2/p' "$racks"
}

tool() {
  "$java" -Xmx128M -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:+PerfDisableSharedMem \
    -Duser.home=/dev/null -Dcassandra.storagedir=/tmp -Dlogback.configurationFile=logback-tools.xml \
    -Dcom.sun.jndi.rmiURLParsing=legacy -cp "$(class_path)" org.apache.cassandra.tools.NodeTool -h 127.0.0.1 -p "${port:-7199}" "$1"
}
ring() {
  # Java 17 needs these options. Java 8 would reject them, but ignores this variable.
  export JDK_JAVA_OPTIONS="$2"
  java=$(printf '%s\n' "$words" | head -n 1)
  command -v "$java" >/dev/null || java=$1
  port=$(property 'cassandra\.jmx\.[a-z]*\.port')
  # Starting nodetool takes seconds, so prefer the version in the name of the jar.
  # shellcheck disable=SC2046 # An entry may be a pattern.
  found=$(printf '%s\n' $(class_path | tr ':' ' ') | sed -En 's,.*/(apache-cassandra|cassandra-all)-([0-9]+\.[0-9]+\.[0-9]+)\.jar$,\2,p' | sort -u)
  case "$found" in '' | *[!0-9.]*) tool version ;; *) echo "ReleaseVersion: $found" ;; esac
  tool status
}

case "${1:-}" in
  settings) ! find_server || settings ;;
  ring) ! find_server || ring "$2" "${3:-}" ;;
  *) exit 2 ;;
esac
