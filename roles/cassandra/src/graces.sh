#!/bin/sh
# The variables come from node.conf.
# shellcheck disable=SC1091,SC2154
# Tables keep tombstones for gc_grace_seconds. A member that is offline or unrepaired for longer resurrects deleted
# rows.
# usage: cassandra-graces TASK
#   note       records each table's gc_grace_seconds
#   limit      prints the maximum number of seconds between successful repairs
#   since      prints the seconds since the last successful repair, or since the first call
#   repaired   records a successful repair
#   away       prints a message if this member was offline too long to rejoin
#   overdue    prints a warning if no repair has succeeded in time
#   checks     prints the startup_checks line for cassandra.yaml
set -eu
. /etc/cassandra/node.conf
data=/var/lib/cassandra
# Lines of SECONDS TABLE, in ascending order.
graces=$data/graces
# Their mtimes record when Cassandra last ran with these checks, and when a repair last succeeded.
heartbeat=$first_data/cassandra-heartbeat repaired=$data/repaired
# An operator touches this file to start a member without a heartbeat after a long downtime.
accepted=$data/downtime-accepted
day=86400

# The directory belongs to the cassandra user, so root must not write to an existing file in it.
write_file() {
  rm -f "$1.part"
  cat >"$1.part"
  mv -f "$1.part" "$1"
}
age() { echo $(($(date +%s) - $(stat -c %Y "$1"))); }
days() { echo $(($1 / day)); }
# Prints the shortest grace period of at least $1 seconds, or Cassandra's default of ten days. Tables with shorter ones
# are assumed to hold rows that expire by TTL.
shortest_grace() {
  found=$({ cat "$graces" 2>/dev/null || :; } | awk -v least="$1" '$1 >= least { print $1; exit }')
  echo "${found:-$((10 * day))}"
}
# Weekly repairs cannot protect a table whose grace period is under a week.
limit() { shortest_grace $((7 * day)); }

record_graces() {
  found=$(echo 'SELECT gc_grace_seconds, keyspace_name, table_name FROM system_schema.tables' | /usr/local/lib/rolecall/cassandra-cql) || return 0
  printf '%s\n' "$found" | awk -F '\t' '$1 > 0 { print $1, $2 "." $3 }' | sort -n | write_file "$graces"
}

# Cassandra has no heartbeat before 4.1, but even an idle server writes its size estimates every five minutes.
newest_write() {
  find "$commitlog_dir/" "$first_data/system/" "$accepted" -maxdepth 2 -type f \
    \( -name 'CommitLog-*' -o -name '*-Data.db' -o -path "$accepted" \) -printf '%T@ %p\n' 2>/dev/null |
    sort -n | tail -n 1 | cut -d ' ' -f 2-
}

check_downtime() {
  # A single member cannot miss any writes.
  [ "$members" -gt 1 ] || return 0
  case "$(cat "$data/version" 2>/dev/null || echo "$version")" in
    3.* | 4.0.*)
      ! systemctl is-active --quiet cassandra 2>/dev/null || return 0
      last_seen=$(newest_write)
      override="run touch $accepted"
      ;;
    *)
      last_seen=$heartbeat
      override="remove $heartbeat"
      ;;
  esac
  [ -e "$last_seen" ] && [ "$(age "$last_seen")" -gt "$(shortest_grace "$day")" ] || return 0
  echo "$name was down for more than $(days "$(shortest_grace "$day")") days (gc_grace_seconds), so starting it would resurrect deleted rows:" \
    "replace it (controller replace ${use:-cassandra}@$name). If all members were down for that whole time, $override instead"
}
overdue() {
  if [ "$repair" = never ] || [ "$members" -le 1 ] || [ ! -e "$repaired" ] || [ "$(age "$repaired")" -le "$(limit)" ]; then return 0; fi
  echo "$name has had no successful repair for more than $(days "$(limit)") days (gc_grace_seconds), so deleted rows may reappear [code: repair_overdue]"
}

checks() {
  own=$(grep '^startup_checks:' /etc/cassandra/cassandra.yaml || :)
  if [ -n "$own" ] || [ "$members" -le 1 ]; then
    # Delete a heartbeat file that is not being updated, or it would later suggest that this member was offline.
    case "$own" in *'"check_data_resurrection":{'*'"enabled":true'*) ;; *) rm -f "$heartbeat" ;; esac
    return 0
  fi
  # Never reject a member that was offline for less than a day, even if a new table has a shorter grace period.
  if [ ! -e "$heartbeat" ] || [ "$(age "$heartbeat")" -lt "$day" ]; then
    exclusions="\"excluded_keyspaces\": \"$(find "$first_data" -mindepth 1 -maxdepth 1 -type d -printf '%f\n' 2>/dev/null | sort | paste -sd, -)\""
  else
    exclusions="\"excluded_tables\": \"$({ cat "$graces" 2>/dev/null || :; } | awk -v day="$day" '$1 < day { print $2 }' | paste -sd, -)\""
  fi
  echo "startup_checks: {\"check_data_resurrection\": {\"enabled\": true, $exclusions}}"
}

case "${1:-}" in
  note) record_graces ;;
  limit) limit ;;
  since)
    [ -e "$repaired" ] || { echo 'counted from here' | write_file "$repaired"; }
    age "$repaired"
    ;;
  repaired) date -u | write_file "$repaired" ;;
  away) check_downtime ;;
  overdue) overdue ;;
  checks) checks ;;
  *) die "usage: cassandra-graces TASK, see $0" ;;
esac
