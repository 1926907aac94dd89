# shellcheck shell=sh
# Finds a Cassandra that can be taken over. Shared by survey-settings.sh and survey-ring.sh.

# Sets `process` and `arguments` if the user cassandra runs a server that is not a member yet.
find_server() {
  [ ! -e /etc/cassandra/node.conf ] || [ -e /etc/cassandra/taking-over ] || return 1
  for process in /proc/[0-9]*; do
    arguments=$({ tr '\0' '\n' <"$process/cmdline"; } 2>/dev/null) || continue
    printf '%s\n' "$arguments" | grep -qxF org.apache.cassandra.service.CassandraDaemon || continue
    awk '/^NSpid:/ { exit NF > 2 }' "$process/status" || continue
    [ "$(stat -c %U "$process")" != cassandra ] || return 0
  done
  return 1
}
property() { printf '%s\n' "$arguments" | sed -n "s/^-D$1=//p" | tail -n 1; }
class_path() { printf '%s\n' "$arguments" | sed -n '/^-\(cp\|classpath\)$/ { n; p; }' | tail -n 1; }
