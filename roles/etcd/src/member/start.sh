# shellcheck shell=sh disable=SC2154 # common.sh defines the settings.
# Decides whether this member may start, and helps it through the start.

is_usable() { [ ! -e "$rejected" ] && { [ ! -x "$guard" ] || "$guard" check 2>/dev/null; }; }
# Prints the members that a new member must list on its first start.
initial_cluster() {
  printf '%s\n' "$members" |
    awk -F ', ' -v name="$name" -v peer="$peer" '$4 == peer { print name "=" peer; next } $2 == "started" { print $3 "=" $4 }' |
    sort | paste -sd, -
}

# usage: may_start MODE
# Fails if take-part has work to do first.
may_start() {
  if [ -e "$adopting_marker" ] || runs_foreign_etcd; then return 1; fi
  if has_data; then may_start_with_data "$1"; else may_start_empty "$1"; fi
}

may_start_with_data() {
  # Without a majority of the others, this data may be the last copy.
  if [ -z "$others" ] || responds || ! list_members_at_others; then return 0; fi
  case "$1 $(own_entry)" in
    "$1 " | 'rejoin '*) return 1 ;;
    'replace '* | *', true') is_usable ;;
  esac
}

# An empty member may only bootstrap a cluster, or start under an ID that has never been used.
may_start_empty() {
  is_usable || return 1
  if [ "$(value initial-cluster-state)" = new ]; then
    [ "$1" = found ]
    return
  fi
  case "$(value initial-cluster)" in *,*) ;; *) return 1 ;; esac
  list_members_at_others || return 1
  case "$(own_entry)" in *', unstarted, '*) ;; *) return 1 ;; esac
  [ "$(value initial-cluster)" = "$(initial_cluster)" ]
}

# For the start guard. Exits 0 for a member, 10 if it was removed, 75 if it must stay down, and 1 if unknown.
is_member() {
  if [ -e "$rejected" ]; then
    echo "the cluster rejected the data in $data, which is an older copy or belongs to a removed member"
    exit 75
  fi
  [ -n "$others" ] || exit 0
  list_members_at_others || exit 1
  [ -n "$(own_entry)" ] || exit 10
}

# Runs after etcd has exited. The start guard cannot recognize an old image of the whole host, but etcd can: the leader
# knows how long this member's log was. The marker keeps the member down after the leader has changed and forgotten that.
record_rejection() {
  [ -n "${INVOCATION_ID:-}" ] && has_data || return 0
  journalctl --sync
  journalctl --output=cat --all --lines=500 "_SYSTEMD_INVOCATION_ID=$INVOCATION_ID" |
    grep -qE '^panic: tocommit\(|"msg":"server error","error":"the member has been permanently removed' || return 0
  mkdir -p "$rejected"
}

# A member that has received a snapshot does not finish starting until it has applied one more entry. An idle cluster
# never sends one.
assist_start() {
  while sleep 1; do
    case "$(systemctl show --property=SubState --value etcd)" in
      start) [ -z "$others" ] || append_entry "$others" 2>/dev/null || : ;;
      running) return 0 ;;
      dead | failed) [ -n "$(systemctl show --property=Job --value etcd)" ] || return 0 ;;
    esac
  done
}
