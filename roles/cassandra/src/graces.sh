#!/bin/sh
# What is known of this member has its words from node.conf.
# shellcheck disable=SC1091,SC2154
# Tables remember for gc_grace_seconds what was deleted. A member that was away or not repaired for longer brings it back.
# usage: cassandra-graces TASK
#   note       asks the tables for how long they remember
#   limit      within how many seconds each repair has to succeed
#   since      for how many seconds none has, counted from the first question
#   repaired   notes that one has
#   away       why this member may not take part any more, as a sentence; nothing where it may
#   overdue    that no repair has succeeded in time, as a sentence
#   checks     what Cassandra itself is to look at before it takes part, as a line of cassandra.yaml
set -eu
. /etc/cassandra/node.conf
data=/var/lib/cassandra
# Lines of SECONDS TABLE, the least first.
graces=$data/graces
# As old as the last moment in which Cassandra ran with these checks, and as the last repair that succeeded.
heartbeat=$data/data/cassandra-heartbeat repaired=$data/repaired
day=86400

# The folder is Cassandra's own: nothing of root's is written into what may be there.
put() {
  rm -f "$1.part"
  cat >"$1.part"
  mv -f "$1.part" "$1"
}
age() { echo $(($(date +%s) - $(stat -c %Y "$1"))); }
days() { echo $(($1 / day)); }
# The shortest memory of at least so many seconds: what is forgotten sooner holds rows that expire by themselves. Cassandra's own default is ten days.
least() {
  found=$({ cat "$graces" 2>/dev/null || :; } | awk -v least="$1" '$1 >= least { print $1; exit }')
  echo "${found:-$((10 * day))}"
}
# Weekly repairs are none for a table that forgets within a week.
limit() { least $((7 * day)); }

note() {
  found=$(echo 'SELECT gc_grace_seconds, keyspace_name, table_name FROM system_schema.tables' | /usr/local/lib/rolecall/cassandra-cql) || return 0
  printf '%s\n' "$found" | awk -F '\t' '$1 > 0 { print $1, $2 "." $3 }' | sort -n | put "$graces"
}

# Alone a member misses nothing.
away() {
  if [ "$members" -le 1 ] || [ ! -e "$heartbeat" ] || [ "$(age "$heartbeat")" -le "$(least "$day")" ]; then return 0; fi
  echo "$name was away for more than $(days "$(least "$day")") days (gc_grace_seconds) and would bring back rows that were deleted meanwhile:" \
    "replace it (controller replace ${use:-cassandra}@$name); if all members were off all that time, remove $heartbeat instead"
}
overdue() {
  if [ "$repair" = never ] || [ "$members" -le 1 ] || [ ! -e "$repaired" ] || [ "$(age "$repaired")" -le "$(limit)" ]; then return 0; fi
  echo "no repair of $name has succeeded for more than $(days "$(limit)") days (gc_grace_seconds), so rows that were deleted may return:" \
    "see journalctl -u cassandra-repair -u cassandra-repair-again, then systemctl start cassandra-repair"
}

checks() {
  own=$(grep '^startup_checks:' /etc/cassandra/cassandra.yaml || :)
  if [ -n "$own" ] || [ "$members" -le 1 ]; then
    # Where nobody keeps it up, it would say later that this member was away.
    case "$own" in *'"check_data_resurrection":{'*'"enabled":true'*) ;; *) rm -f "$heartbeat" ;; esac
    return 0
  fi
  # Nobody is kept out for less than a day, whatever a table made a moment ago says.
  if [ ! -e "$heartbeat" ] || [ "$(age "$heartbeat")" -lt "$day" ]; then
    but="\"excluded_keyspaces\": \"$(find "$data/data" -mindepth 1 -maxdepth 1 -type d -printf '%f\n' 2>/dev/null | sort | paste -sd, -)\""
  else
    but="\"excluded_tables\": \"$({ cat "$graces" 2>/dev/null || :; } | awk -v day="$day" '$1 < day { print $2 }' | paste -sd, -)\""
  fi
  echo "startup_checks: {\"check_data_resurrection\": {\"enabled\": true, $but}}"
}

case "${1:-}" in
  note) note ;;
  limit) limit ;;
  since)
    [ -e "$repaired" ] || { echo 'counted from here' | put "$repaired"; }
    age "$repaired"
    ;;
  repaired) date -u | put "$repaired" ;;
  away) away ;;
  overdue) overdue ;;
  checks) checks ;;
  *) echo "usage: cassandra-graces TASK, see $0" >&2; exit 1 ;;
esac
