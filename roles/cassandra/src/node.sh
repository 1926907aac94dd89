#!/bin/sh
# The variables come from node.conf.
# shellcheck disable=SC1091,SC2154
# Manages the lifecycle of a member. A host without data only starts after take-part has recorded how it joins. An empty
# Cassandra at an old address would own ranges it has no data for, or create a second cluster.
# usage: cassandra-node TASK
# Every task is idempotent.
#   may-start            checks that the host is a member, or that take-part has run
#   take-part found | join | replace ADDRESS    first start: create the cluster, join it, or replace a dead member
#   take-part in | unknown    explains why the host cannot start without its data
#   prepare, run, wait   for the unit: generates runtime files; runs the server; waits until it accepts clients
#   settled, settle      checks for membership; waits for membership and a healthy cluster
#   current, take-up     checks that the current certificates and seeds are loaded; reloads them
#   out VERSION, back    drains if all others are up, with a snapshot before a version change; returns to service
#   gossiping, revive    checks that a running server is still gossiping; restarts it if not
#   whole                checks that all members are up with one schema, and none is joining, leaving or moving
#   concerns             prints warnings about an unfinished restore or deleted rows that may reappear, one per line
#   leave                see cassandra-leave
#   replicated, replicate KEYSPACE=COPIES…    see cassandra-copies
#   repair, repair-again, snapshot            see cassandra-upkeep
set -eu
# The sync of uutils flushes every disk and ignores write errors.
if command -v gnusync >/dev/null; then sync() { gnusync "$@"; }; fi
. /etc/cassandra/node.conf
data=/var/lib/cassandra member=/var/lib/cassandra/member first=/etc/cassandra/first-start

die() { echo "$*" >&2; exit 1; }
tool() { /usr/local/bin/nodetool "$@"; }
cql() { /usr/local/lib/rolecall/cassandra-cql "$@"; }
runtime() { /usr/local/lib/rolecall/cassandra-runtime "$@"; }
login() { /usr/local/lib/rolecall/cassandra-login "$@"; }
has() { case ",$lacks," in *",$1,"*) return 1 ;; esac; }
graces() { /usr/local/lib/rolecall/cassandra-graces "$@"; }
is_member() { [ -e "$member" ]; }
way() { [ ! -s "$first" ] || cat "$first"; }
runs() { systemctl is-active --quiet cassandra; }
gave_up() { systemctl is-failed --quiet cassandra || [ "$(systemctl show -p NRestarts --value cassandra)" -ge 3 ]; }
# Retries a command for up to $1 seconds. Gives up early if Cassandra keeps crashing.
within() {
  end=$(($(date +%s) + $1)); shift
  until "$@" >/dev/null 2>&1; do
    [ "$(date +%s)" -lt "$end" ] || return 1
    ! gave_up || return 1
    sleep 1
  done
}

may_start() {
  is_member && return 0
  # A host that lost its data while it joined must now replace itself.
  [ "${1:-}" != replace ] || [ "$(way)" = "$*" ] || return 1
  case "$(way)" in join | 'replace '*) return 0 ;; esac
  return 1
}

take_part() {
  ! is_member || return 0
  if [ -z "$(way)" ] || [ "$1" = replace ]; then
    case "$1" in
      in) die "$address is a member of the cluster, but its data is missing. Restore $data, or run: controller replace $use@$name" ;;
      unknown) die "This host has no data and cannot join, because no member is responding. Start the other members, or restore a backup." ;;
    esac
    [ ! -e "$first_data/system" ] || [ -n "$(way)" ] ||
      die "${first_data%/data} contains data from another cluster or a former member. Move it elsewhere, or remove this host from the site."
    # The start guard may have been refusing starts, and those count as restarts.
    [ -n "$(way)" ] || { systemctl stop cassandra && systemctl reset-failed cassandra; } 2>/dev/null || :
    echo "$*" >"$first.part"
    sync "$first.part"
    mv "$first.part" "$first"
  fi
  case "$(way)" in found*) found ;; esac
}

# The first member accepts only local clients until the well-known default superuser has been removed.
found() {
  # If the data of an interrupted attempt is gone, the default superuser is back.
  [ -d "$first_data/system" ] || echo found >"$first"
  systemctl start cassandra
  within "$start_within" cql --ping --host 127.0.0.1 || die "Cassandra did not start. See journalctl -u cassandra."
  within 120 has_superuser || die "Could not create the superuser. See journalctl -u cassandra."
  if [ "$(way)" = found ]; then
    [ "$passwords" = no ] || grep -qx 'user cassandra' /etc/cassandra/login || echo 'DROP ROLE IF EXISTS cassandra' | cql --host 127.0.0.1
    # After the last statement, logins need a quorum and so fail until more members have joined.
    echo 'found and copied' >"$first"
    for keyspace in system_distributed system_traces system_auth; do
      echo "ALTER KEYSPACE $keyspace WITH replication = $(replication "$copies")"
    done | cql --host 127.0.0.1
  fi
  systemctl stop cassandra
  become_member
}
has_superuser() { [ "$(way)" != found ] || [ "$passwords" = no ] || login create; }
replication() { echo "{'class': 'NetworkTopologyStrategy', '$datacenter': '$1'}"; }

become_member() {
  case "$(way)" in 'replace '*) rm -f "$data/repair-all-due" && : >"$data/repair-all-due" ;; esac
  login remember
  cp /etc/cassandra/member "$member.part"
  sync "$member.part"
  mv "$member.part" "$member"
  sync "$data"
  rm -f "$first" "$first.login"
}

current() { ! runs || runtime current; }
# 3.11 reads the seeds when it needs them, and is restarted for a new certificate.
take_up() {
  runtime prepare
  has reload || return 0
  [ "$internode_tls" = no ] || tool reloadssl
  tool reloadseeds
}

# Tombstones must survive until a restore has imported every part. 3.11 cannot start with compaction disabled.
restore_options() {
  [ -e "$data/restore-unfinished" ] || return 0
  case "$version" in
    3.*) echo -Dcassandra.never_purge_tombstones=true ;;
    *) echo -Dcassandra.autocompaction_on_startup_enabled=false ;;
  esac
}
unfinished_restore() {
  [ ! -e "$data/restore-unfinished" ] ||
    echo "A restore is unfinished on $name, so data may be missing. Rerun controller restore to finish it (docs/how-to/cassandra.md)."
}

run() {
  if is_member; then
    why=$(graces away)
    [ -d "$first_data/system" ] || why="$first_data is empty, although $name is a member. Mount its disk, or see controller plan."
    [ -z "$why" ] || { echo "$why" >&2; exit 78; }
    /usr/local/lib/rolecall/cassandra-upgrade || exit 78
    # shellcheck disable=SC2046
    set -- $(/usr/local/lib/rolecall/cassandra-commitlog options) $(restore_options)
  else
    # Discard the progress of an interrupted bootstrap, because it lacks the writes made since.
    case "$(way)" in
      found*) set -- ;;
      join) set -- -Dcassandra.reset_bootstrap_progress=true ;;
      'replace '*) set -- -Dcassandra.reset_bootstrap_progress=true "-Dcassandra.replace_address_first_boot=$(way | cut -d ' ' -f 2)" ;;
      *) echo "$data has no member data, and this host has not been told how to join the cluster. See controller plan." >&2; exit 78 ;;
    esac
  fi
  agent=$(echo "$release"/lib/jamm-*.jar)
  set -f
  # shellcheck disable=SC2046 # Java 8 cannot read options from a file. None contains a space.
  exec "$java/bin/java" $(cat /etc/cassandra/jvm.options) "-javaagent:$agent" -Dcassandra.config=file:///run/cassandra/cassandra.yaml \
    -Dlogback.configurationFile=/etc/cassandra/logback.xml "$@" -cp "/etc/cassandra:$release/lib/*" org.apache.cassandra.service.CassandraDaemon
}

# Prints the server's CPU time in hundredths of a second.
worked() { awk '{ sub(/.*\) /, ""); print $12 + $13 }' "/proc/${MAINPID:-$$}/stat"; }
# Waits until the server accepts clients. Skipped on the first start, which may take hours and is awaited by the caller.
# Only idle time counts towards the timeout, because replaying a large commit log is slow.
wait_up() {
  is_member || return 0
  idle=0 before=0
  until cql --ping 2>/dev/null; do
    now=$(worked 2>/dev/null) || die "$(/usr/local/lib/rolecall/cassandra-commitlog explain)"
    [ $((now - before)) -ge 20 ] || idle=$((idle + 1))
    before=$now
    [ "$idle" -lt "$start_within" ] || die "Cassandra is not responding on port $client and has been idle for $start_within seconds."
    sleep 1
  done
  note_version
}

# Runs as root after the first start and as cassandra after later ones, so replace the file instead of writing to it.
note_version() {
  rm -f /var/lib/cassandra/version.part /var/lib/cassandra/skip-commitlog-damage
  echo "$version" >/var/lib/cassandra/version.part
  mv -f /var/lib/cassandra/version.part /var/lib/cassandra/version
}

# Prints STATE and ADDRESS for each member in `nodetool status`.
states() {
  all=$(tool status) || die "Cannot determine which members are up: nodetool is not responding."
  printf '%s\n' "$all" | awk '$1 ~ /^[UD?][NLJM]$/ { print $1, $2; found = 1 } END { exit !found }' || die "nodetool status lists no members"
}
whole() {
  seen=$(states) && printf '%s\n' "$seen" | grep -qxF "UN $listed" && ! printf '%s\n' "$seen" | grep -qv '^UN ' && tool describecluster | awk '
    /^Stats for all nodes/ { stats = 1 }
    /^Data Centers/ { stats = 0 }
    /Schema versions:/ { schema = 1; next }
    # Members that have left are listed as unreachable for three days.
    schema && /UNREACHABLE/ { next }
    schema && /\[/ { versions++ }
    schema && /^Stats/ { schema = 0 }
    stats && /Joining|Moving|Leaving/ && $2 != 0 { wrong = 1 }
    END { exit wrong || versions != 1 }'
}

# Prints the log lines of this start that match $1, each with the next two lines, which explain the failure.
said() {
  journalctl -q -o cat -u cassandra "_SYSTEMD_INVOCATION_ID=$(systemctl show -p InvocationID --value cassandra)" | grep -E -A 2 "$1"
}
why() { said '^ERROR|^Exception' | tail -n 4 | cut -c 1-300; }
# Prints a checksum of streaming and compaction progress. It changes as long as the join is progressing.
moved() { { tool netstats | grep 'Already received'; tool compactionstats; } 2>/dev/null | cksum; }
# Checks whether a stream from another member failed. Cassandra then stays in the joining state until it is restarted.
broke() { said 'Some data streaming failed' >/dev/null; }
# Only time without progress counts towards the timeout.
join() {
  ! broke || systemctl restart cassandra
  stands=$(date +%s) looked=0 before=''
  until cql --ping >/dev/null 2>&1; do
    ! gave_up || die "Cassandra exited before $address joined the ring: $(why). If the ring already lists it as down, run: controller replace $use@$name"
    if [ $(($(date +%s) - looked)) -ge "${pause:-30}" ]; then
      ! broke || die "$address did not join, because streaming from the other members failed. Check that they are up, then apply again. Cassandra logged: $(why)"
      looked=$(date +%s) now=$(moved)
      [ "$now" = "$before" ] || stands=$looked
      before=$now
    fi
    [ $(($(date +%s) - stands)) -lt "$join_within" ] ||
      die "$address has not joined yet and has made no progress for $join_within seconds. See nodetool netstats and journalctl -u cassandra."
    sleep 1
  done
}

settle() {
  join
  within 120 own_is_up || die "$address does not report itself as up and normal (UN). See nodetool status."
  become_member
  note_version
  runtime prepare
  ! has reload || tool reloadseeds >/dev/null
  within 300 whole || die "The cluster is not healthy after $address joined. See nodetool status and nodetool describecluster."
}
own_is_up() { states | grep -qxF "UN $listed"; }

out() {
  # The host may have just booted. Wait for the server, because the pre-upgrade snapshot needs it.
  [ "$(systemctl is-active cassandra)" != activating ] || within "$start_within" runs || :
  runs || return 0
  # After a disk error, a snapshot or a drain never ends. cassandra-upgrade takes the snapshot before the next start.
  ! has_withdrawn || return 0
  # A member that has just returned may not be visible as up yet.
  end=$(($(date +%s) + ${patience:-60}))
  while :; do
    seen=$(states)
    down=$(printf '%s\n' "$seen" | awk -v own="$listed" '$2 != own && $1 != "UN" { print $2 " is " $1 }')
    if [ -z "$down" ] || [ "${ROLECALL_ALLOW_DOWNTIME:-}" = 1 ]; then break; fi
    [ "$(date +%s)" -lt "$end" ] || die "Refusing to stop this member while another is not up: $down"
    sleep 1
  done
  before=$(tool version | sed -n 's/^ReleaseVersion: //p')
  [ "$before" = "$1" ] || tool snapshot -t "before-$1" >/dev/null ||
    tool listsnapshots | grep -q "^before-$1 " || die "Could not take a snapshot before upgrading from $before to $1."
  tool drain
}
in_service() { ! runs || cql --ping; }
back() { in_service || systemctl restart cassandra; }
# After a disk error, such as a full disk, Cassandra leaves the ring and keeps running. It never returns without a restart.
has_withdrawn() { is_member && runs && ! timeout 5 /usr/local/lib/rolecall/cassandra-cql --ping 2>/dev/null && [ "$(tool statusgossip)" = 'not running' ]; }

task=${1:-}
[ "$#" -eq 0 ] || shift
case "$task" in
  may-start) may_start "$@" ;;
  take-part) take_part "$@" ;;
  prepare) runtime prepare ;;
  run) run ;;
  wait) wait_up ;;
  settled) is_member ;;
  settle) is_member || settle ;;
  current) current ;;
  take-up) current || take_up ;;
  out) out "$@" ;;
  in-service) in_service ;;
  back) back ;;
  gossiping) ! has_withdrawn ;;
  revive) ! has_withdrawn || systemctl restart cassandra ;;
  whole) whole ;;
  concerns) unfinished_restore; graces away; graces overdue ;;
  # These tasks have their own scripts.
  leave) exec /usr/local/lib/rolecall/cassandra-leave ;;
  replicated | replicate | keeps-replicas | ready-to-replicate | get-ready-to-replicate) exec /usr/local/lib/rolecall/cassandra-copies "$task" "$@" ;;
  repair | repair-again | snapshot) exec /usr/local/lib/rolecall/cassandra-upkeep "$task" ;;
  *) die "usage: cassandra-node TASK, see $0" ;;
esac
