#!/bin/sh
# usage: ENGINE-start TASK
# Decides how a member starts. It runs at boot, without the controller or Node.
#   prepare      before each start: keeps a member that may lack data from becoming primary
#   stopped      after each stop: records whether the server crashed
#   first-sync   alongside a replica without data: lets Sentinel promote it once its copy is on disk, and makes sure
#                that its sentinel finds the others
#   directory, has-data, is-member, rejoin REASON    the commands of the start guard
# The variables come from common.sh. Address lists are word-split on purpose.
# shellcheck disable=SC2015,SC2154
set -u
# Exists if the server has started since the last boot, and has not crashed since.
booted=/run/$engine-booted
REMOVED=10

# Overrides the shared function. The server is always stopped when this script locates its data.
is_running() { false; }
other_members() { for peer in $peers; do [ "$peer" = "$address" ] || echo "$peer"; done; }
# Runs a function for all other members in parallel.
ask_others() {
  for peer in $(other_members); do "$1" "$peer" & done
  wait
}
is_replica() { [ -n "$(configured '\(replicaof\|slaveof\)')" ]; }

# Each prints EPOCH RANK PRIMARY. Every failover raises the epoch, and this host's view wins a tie.
view_of() {
  ask_at "$1" "$sentinel_port" sentinel master main |
    awk 'NR % 2 { key = $0; next } { of[key] = $0 } END { if (of["ip"]) print of["config-epoch"], 0, of["ip"] }'
}
own_view() {
  awk '$1 == "sentinel" && $3 == "main" { of[$2] = $4 } END { if (of["monitor"]) print of["config-epoch"] + 0, 1, of["monitor"] }' "$sentinel_conf" 2>/dev/null
}
# Prints the primary of the latest failover, if that is another server and it confirms its role. A host that was down
# reports a stale one.
other_primary() {
  named=$({
    own_view
    ask_others view_of
  } | sort -k1,1n -k2,2n | tail -n 1 | cut -d ' ' -f 3)
  [ -n "$named" ] && [ "$named" != "$address" ] && [ "$(ask_at "$named" "$port" role | sed -n 1p)" = master ] && echo "$named"
}
# Waits up to $1 seconds for Sentinel to elect another member.
await_primary() {
  end=$(($(cut -d . -f 1 /proc/uptime) + $1))
  until other_primary; do
    [ "$(cut -d . -f 1 /proc/uptime)" -lt "$end" ] || return 1
    sleep 1
  done
}

# Prints a replica that has been connected to this member since its own start, and that Sentinel may promote.
surviving_replica() {
  info=$(ask_at "$1" "$port" info replication)
  [ "$(field "$info" master_host)" = "$address" ] && [ "$(field "$info" slave_priority)" != 0 ] &&
    [ "$(field "$info" master_link_down_since_seconds)" != -1 ] && echo "$1"
}

# Prints such a replica if its sentinel knows it, and has the votes for a failover.
successor() {
  [ -n "$(surviving_replica "$1")" ] &&
    ask_at "$1" "$sentinel_port" sentinel ckquorum main | grep -q '^OK' &&
    ask_at "$1" "$sentinel_port" sentinel replicas main | grep -m 1 -xF "$1"
}
# A stalled sentinel or a split vote can delay a failover for longer than one start may take. systemd tries again.
require_no_successor() {
  replica=$(ask_others successor | head -n 1)
  [ -z "$replica" ] ||
    die "waiting for a failover, because $replica may have writes that this server has lost. To force one, run there: /usr/local/lib/rolecall/$engine-member ask sentinel sentinel failover main. To discard those writes instead, run here: touch $booted"
  echo 'warning: the sentinels cannot promote a replica, so this server starts with its own data, which may lack the last writes' >&2
}

# Without an append-only file, Redis ignores its dump, starts empty and later overwrites the dump. It does load a dump
# that has the name of a single-file AOF, and converts that to the current layout.
adopt_dump() {
  single=$dir/$(basename "$manifest" .manifest)
  [ "$(configured appendonly)" = yes ] && [ ! -e "$manifest" ] && [ ! -s "$single" ] && [ -s "$dir/$dump" ] && may_have_keys || return 0
  install -o "$engine" -g "$engine" -m 640 "$dir/$dump" "$single.new" && sync "$single.new" && mv "$single.new" "$single" ||
    die "could not copy $dir/$dump to $single: is the disk full?"
  echo "loading $dir/$dump, because there is no append-only file"
}

prepare() {
  locate_data
  if is_replica; then
    [ -s "$manifest" ] && [ ! -e "$unsynced" ] || mark_unsynced || die "could not write $unsynced or $conf: is the disk full?"
  else
    mark_synced
    adopt_dump
    # After a crash, a power cut or a restored snapshot, the primary's disk may be behind the replicas that kept
    # running. They would replicate the older data.
    if [ -s "$manifest" ]; then
      seconds=0
      [ -e "$booted" ] || [ -z "$(ask_others surviving_replica)" ] || seconds=$((down_after > 40 ? 70 : down_after + 30))
      if primary=$(await_primary "$seconds"); then
        follow "$primary" || die "could not write $conf: is the disk full?"
        echo "following $primary, which became primary while this server was down"
      elif [ "$seconds" -gt 0 ] && [ ! -e "$booted" ]; then
        require_no_successor
      fi
    fi
  fi
  touch "$booted" || :
}

# Prints whether a sentinel knows this member, or nothing if it does not respond.
knows_this_member() {
  primary=$(view_of "$1" | cut -d ' ' -f 3)
  [ -n "$primary" ] && replicas=$(ask_at "$1" "$sentinel_port" sentinel replicas main) || return 0
  if printf '%s\n' "$primary" "$replicas" | grep -qxF "$address"; then echo yes; else echo no; fi
}
# A sentinel that was just started or reset knows no members, so only a majority counts as removal.
is_member() {
  [ -n "$(other_members)" ] || return 0
  votes=$(ask_others knows_this_member)
  case "$votes" in *yes*) return 0 ;; esac
  [ $(($(printf '%s\n' "$votes" | grep -c no) * 2)) -le "$(echo "$peers" | wc -w)" ] || return "$REMOVED"
  return 1
}

rejoin() {
  [ -n "$(other_members)" ] || die 'there is no other member to copy the data from'
  primary=$(await_primary 25) || die 'no other member is primary'
  locate_data
  mark_unsynced && follow "$primary" || die "could not write $unsynced or $conf"
  # A blank disk belongs to root.
  [ "$(stat -L -c %U "$dir" 2>/dev/null)" = "$engine" ] || install -d -o "$engine" -g "$engine" -m 750 "$dir" || exit 1
  move_data_aside
  resume_lineage
  echo "It will sync its data from $primary."
}

is_synced() {
  info=$(ask info 2>/dev/null)
  is_on_disk && case "$(field "$info" role) $(field "$info" master_link_status)" in 'slave up' | 'master ') ;; *) false ;; esac
}
# If a failover has replaced this member's primary, points the member at the new one and succeeds. Sentinel cannot do
# that for a replica that had not connected yet, because it only discovers replicas through the primary.
skip_to_primary() {
  [ "$(field "$info" role)" = slave ] && latest=$(other_primary) && [ "$latest" != "$(field "$info" master_host)" ] &&
    follow "$latest" && ask replicaof "$latest" "$port" >/dev/null && echo "following the new primary $latest"
}
is_disconnected() { [ "$(field "$info" master_link_status) $(field "$info" master_sync_in_progress)" = 'down 0' ]; }
# A minority may name a stale primary, which would accept writes again once it has a replica.
reaches_majority() { [ $((($(ask_others view_of | wc -l) + 1) * 2)) -gt "$(echo "$peers" | wc -w)" ]; }
first_sync() {
  while [ -e "$unsynced" ]; do
    case "$(systemctl is-active "$engine-server")" in inactive | failed) return 0 ;; esac
    if is_synced && ! skip_to_primary; then
      priority=$(cat "$unsynced")
      # Update the server before the file, because Sentinel may make it rewrite the file at any time.
      ask config set replica-priority "${priority:-100}" >/dev/null && mark_synced && return 0
    elif is_disconnected && reaches_majority; then
      skip_to_primary
    fi
    sleep 1
  done
}

# Sends this host's sentinel the hello message of the sentinel at $1.
introduce() {
  view=$(view_of "$1") && id=$(ask_at "$1" "$sentinel_port" sentinel myid) && [ -n "$view" ] || return 0
  epoch=${view%% *}
  ask_at "$address" "$sentinel_port" publish __sentinel__:hello "$1,$sentinel_port,$id,$epoch,main,${view##* },$port,$epoch" >/dev/null
}
# A new sentinel finds the others only through the primary. If that fails first, it would watch the dead host forever.
discover_sentinels() {
  tries=0
  while [ -n "$(other_members)" ] && [ "$tries" -lt 720 ] && ! grep -qs '^sentinel known-sentinel main ' "$sentinel_conf"; do
    case "$(systemctl is-active "$engine-server")" in inactive | failed) return 0 ;; esac
    own=$(view_of "$address" | cut -d ' ' -f 3)
    if [ -n "$own" ] && latest=$(other_primary) && [ "$latest" != "$own" ]; then ask_others introduce; fi
    tries=$((tries + 1))
    sleep 5
  done
}

case "${1:-}" in
  prepare) prepare ;;
  stopped) [ "${SERVICE_RESULT:-}" = success ] || rm -f "$booted" ;;
  first-sync) first_sync && discover_sentinels ;;
  directory) setting dir "/var/lib/$engine" ;;
  has-data) locate_data && [ -s "$manifest" ] && [ ! -e "$unsynced" ] ;;
  is-member) is_member ;;
  rejoin) rejoin ;;
  *) die "usage: $engine-start prepare|stopped|first-sync|directory|has-data|is-member|rejoin" ;;
esac
