#!/bin/sh
# usage: survey-ring JAVA MODULE_OPTIONS
# Prints the server's version and nodetool status. This runs that installation's code, so it must not get privileges.
# The variables come from survey-server.sh.
# shellcheck disable=SC2154
set -u

nodetool() {
  "$java" -Xmx128M -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:+PerfDisableSharedMem \
    -Duser.home=/dev/null -Dcassandra.storagedir=/tmp -Dlogback.configurationFile=logback-tools.xml \
    -Dcom.sun.jndi.rmiURLParsing=legacy -cp "$(class_path)" org.apache.cassandra.tools.NodeTool -h 127.0.0.1 -p "${port:-7199}" "$1"
}
ring() {
  # Java 17 needs these options. Java 8 would reject them, but ignores this variable.
  export JDK_JAVA_OPTIONS="$2"
  java=$(printf '%s\n' "$arguments" | head -n 1)
  command -v "$java" >/dev/null || java=$1
  port=$(property 'cassandra\.jmx\.[a-z]*\.port')
  # Starting nodetool takes seconds, so prefer the version in the name of the jar.
  # shellcheck disable=SC2046 # An entry may be a pattern.
  found=$(printf '%s\n' $(class_path | tr ':' ' ') | sed -En 's,.*/(apache-cassandra|cassandra-all)-([0-9]+\.[0-9]+\.[0-9]+)\.jar$,\2,p' | sort -u)
  case "$found" in '' | *[!0-9.]*) nodetool version ;; *) echo "ReleaseVersion: $found" ;; esac
  nodetool status
}

! find_server || ring "$1" "${2:-}"
