# shellcheck shell=sh disable=SC2154
# A member's first start. This is part of cassandra-node, and uses the variables and functions of node.sh.

# The sync of uutils flushes every disk and ignores write errors.
if command -v gnusync >/dev/null; then sync() { gnusync "$@"; }; fi

may_start() {
  is_member && return 0
  # A host that lost its data while it joined must now replace itself.
  [ "${1:-}" != replace ] || [ "$(start_mode)" = "$*" ] || return 1
  case "$(start_mode)" in join | 'replace '*) return 0 ;; esac
  return 1
}

# Lists the directories that hold a member's state, for a message.
data_directories() {
  echo "$data,$data_dirs,$commitlog_dir,$hints_dir,$caches_dir,$cdc_dir" | tr ',' '\n' |
    awk -v inside="$data/" 'NF && index($0, inside) != 1 && !seen[$0]++ { printf "%s%s", separator, $0; separator = " and " }'
}

enter_ring() {
  ! is_member || return 0
  if [ -z "$(start_mode)" ] || [ "$1" = replace ]; then
    case "$1" in
      in) die "$address is a member of the cluster, but its data is missing. Restore $data, or run: controller replace $use@$name" ;;
      unknown) die "This host has no data and cannot join, because no member is responding. Start the other members, or restore a backup." ;;
    esac
    [ ! -e "$first_data/system" ] || [ -n "$(start_mode)" ] ||
      die "$name has data from another cluster or a former member. Remove this host from the site, or move everything out of $(data_directories) so that it can join as a new member."
    # The start guard may have been refusing starts, and those count as restarts.
    [ -n "$(start_mode)" ] || { systemctl stop cassandra && systemctl reset-failed cassandra; } 2>/dev/null || :
    echo "$*" >"$first_start.part"
    sync "$first_start.part"
    mv "$first_start.part" "$first_start"
  fi
  case "$(start_mode)" in found*) create_cluster ;; esac
}

# The first member accepts only local clients until the well-known default superuser has been removed.
create_cluster() {
  # If the data of an interrupted attempt is gone, the default superuser is back.
  [ -d "$first_data/system" ] || echo found >"$first_start"
  systemctl start cassandra
  retry_for "$start_within" cql --ping --host 127.0.0.1 || die "Cassandra did not start. See journalctl -u cassandra."
  # The last attempt shows its error, such as an untrusted certificate.
  retry_for 120 has_superuser || has_superuser || die "Could not create the superuser. See journalctl -u cassandra."
  if [ "$(start_mode)" = found ]; then
    [ "$passwords" = no ] || grep -qx 'user cassandra' /etc/cassandra/login || echo 'DROP ROLE IF EXISTS cassandra' | cql --host 127.0.0.1
    # After the last statement, logins and queries need a quorum and so fail until more members have joined.
    echo 'found and copied' >"$first_start"
    for keyspace in system_distributed system_traces system_auth; do
      echo "ALTER KEYSPACE $keyspace WITH replication = $(replication "$copies")"
    done | cql --host 127.0.0.1 --no-wait
  fi
  systemctl stop cassandra
  become_member
}
has_superuser() { [ "$(start_mode)" != found ] || [ "$passwords" = no ] || login create; }
replication() { echo "{'class': 'NetworkTopologyStrategy', '$datacenter': '$1'}"; }

become_member() {
  case "$(start_mode)" in 'replace '*) rm -f "$data/repair-all-due" && : >"$data/repair-all-due" ;; esac
  login remember
  # A marker from an earlier membership would make the next decommission skip this member.
  rm -f "$data/left"
  cp /etc/cassandra/member "$member.part"
  sync "$member.part"
  mv "$member.part" "$member"
  sync "$data"
  rm -f "$first_start" "$first_start.login" "$first_start.tokens"
}

# Prints the log lines of this start that match $1, each with the next two lines, which explain the failure.
log_lines() {
  journalctl -q -o cat -u cassandra "_SYSTEMD_INVOCATION_ID=$(systemctl show -p InvocationID --value cassandra)" | grep -E -A 2 "$1"
}
last_errors() { log_lines '^ERROR|^Exception' | tail -n 4 | cut -c 1-300; }
# Prints a checksum of streaming and compaction progress. It changes as long as the join is progressing.
progress_checksum() { {
  nodetool netstats | grep 'Already received'
  nodetool compactionstats
} 2>/dev/null | cksum; }
# Checks whether a stream from another member failed. Cassandra then stays in the joining state until it is restarted.
has_stream_failed() { log_lines 'Some data streaming failed' >/dev/null; }
# Only time without progress counts towards the timeout.
await_join() {
  ! has_stream_failed || systemctl restart cassandra
  progressed_at=$(date +%s) checked_at=0 before=''
  until cql --ping >/dev/null 2>&1; do
    ! keeps_crashing || die "Cassandra exited before $address joined the ring: $(last_errors). If the ring already lists it as down, run: controller replace $use@$name"
    if [ $(($(date +%s) - checked_at)) -ge "${poll_seconds:-30}" ]; then
      ! has_stream_failed || die "$address did not join, because streaming from the other members failed. Check that they are up, then apply again. Cassandra logged: $(last_errors)"
      checked_at=$(date +%s) now=$(progress_checksum)
      [ "$now" = "$before" ] || progressed_at=$checked_at
      before=$now
    fi
    [ $(($(date +%s) - progressed_at)) -lt "$join_within" ] ||
      die "$address has not joined yet and has made no progress for $join_within seconds. See nodetool netstats and journalctl -u cassandra."
    sleep 1
  done
}

finish_join() {
  await_join
  retry_for 120 is_self_up || die "$address does not report itself as up and normal (UN). See nodetool status."
  become_member
  record_version
  runtime prepare
  ! has_feature reload || nodetool reloadseeds >/dev/null
  retry_for 300 is_cluster_healthy || die "The cluster is not healthy after $address joined. See nodetool status and nodetool describecluster."
}
is_self_up() { member_states | grep -qxF "UN $listed"; }
