#!/bin/sh
# The variables come from node.conf.
# shellcheck disable=SC1091,SC2154
# usage: cassandra-membership TASK
# Cassandra's part of the start guard. Every task is idempotent.
#   has-data    checks that this member's data is on disk
#   ask         checks that the ring still lists this member: 0 yes, 10 no, 75 wait, 1 start without proof
#   allow-start, start-allowed
#               lets the member start within 15 minutes even if no other member responds
#   owns-files, own-files
#               gives the data to the user cassandra, whose ID may differ on a reinstalled system
#   set-aside, nothing-to-set-aside [--always]
#               moves unusable data out of the way of a replacement. With --always, that includes any data of a
#               stopped member, unless an unfinished replacement wrote it.
#
# Cassandra gives a token to whichever claimant started last, so a replaced host that starts takes its tokens back from
# its successor. A member therefore starts only after another member has confirmed it.
set -eu
. /etc/cassandra/node.conf
data=/var/lib/cassandra allowed=/run/cassandra-start-allowed guard=/usr/local/sbin/rolecall-guard-cassandra
scope=${2:-}
UNPROVEN=1 REMOVED=10 WAIT=75

answer() {
  echo "$2"
  exit "$1"
}
has_data() { [ -e "$data/member" ] && [ -d "$first_data/system" ]; }
others() { echo "$peers" | tr ',' '\n' | grep -vxF "$address" || :; }
# Until it has shared a ring with another member, this may be the node that the others are waiting to join.
has_met_others() { [ -n "$(others)" ] && others | grep -qsxFf - "$data/ring"; }
is_allowed() { [ -n "$(find "$allowed" -mmin -15 2>/dev/null)" ]; }

ask() {
  # shellcheck disable=SC2046 # One argument for each address.
  opinions=$(/usr/local/lib/rolecall/cassandra-admin ask-peers $(others)) || opinions=''
  case "${opinions% untrusted}" in
    untrusted) ;;
    member)
      rm -f "$allowed"
      exit 0
      ;;
    removed) answer "$REMOVED" "the other members no longer list $address" ;;
    *replacing*) answer "$WAIT" "another host is replacing $address" ;;
    ?*) answer "$WAIT" "the other members disagree on whether $address is still a member" ;;
  esac
  has_met_others || exit "$UNPROVEN"
  if is_allowed; then
    rm -f "$allowed"
    exit "$UNPROVEN"
  fi
  # These members are running, and may know of a replacement.
  [ "$opinions" != untrusted ] ||
    answer "$WAIT" "the certificates of the other members cannot be verified. Check clientTls, and run controller apply"
  # No member accepts a login without a quorum, for example after a power cut.
  # shellcheck disable=SC2046 # One argument for each address.
  if timeout 18 /usr/local/lib/rolecall/cassandra-await-peer "$address" "$peer_ports" 12 $(others); then exit "$UNPROVEN"; fi
  answer "$WAIT" "no other member has confirmed that $address was not replaced. Start another member, or run controller apply"
}

start_allowed() { systemctl is-active --quiet cassandra || ! has_met_others || is_allowed; }

is_unusable() {
  [ -e "$data/member" ] || [ ! -e "$guard" ] || "$guard" check 2>/dev/null || return 0
  [ -e "$data/member" ] || return 1
  ! systemctl is-active --quiet cassandra || return 1
  [ "$scope" != --always ] || [ -e "$data/repair-all-due" ] || return 0
  ! has_data || { [ -e "$guard" ] && ! "$guard" check 2>/dev/null; } || [ -n "$(/usr/local/lib/rolecall/cassandra-graces away)" ]
}
# Nothing is deleted. The marker goes last, so an interrupted run is picked up again.
set_aside() {
  is_unusable || return 0
  folders=$(echo "$data_dirs,$commitlog_dir,$hints_dir,$caches_dir,$cdc_dir" | tr ',' ' ')
  for folder in $(echo "$data_dirs" | tr ',' ' '); do
    [ ! -d "$folder/system" ] || [ "$(stat -Lc %d "$folder")" = "$(stat -Lc %d "$data")" ] ||
      die "$folder is a separate file system with data that must not be used. Move its contents elsewhere, then run the command again."
  done
  systemctl stop cassandra
  aside=$data/replaced-$(date -u +%Y%m%dT%H%M%SZ)
  for folder in $folders; do
    [ -d "$folder" ] || continue
    # A new file system belongs to root.
    "$(command -v gnuchown || echo chown)" -h cassandra:cassandra "$folder"
    runuser -u cassandra -- mkdir -p "$aside/${folder#"$data"/}"
    runuser -u cassandra -- find "$folder/" -mindepth 1 -maxdepth 1 ! -name lost+found -exec mv -t "$aside/${folder#"$data"/}" {} +
  done
  rm -f "$data/ring" "$data/version" "$data/repaired" "$data/member"
  [ ! -e "$guard" ] || "$guard" reset
  [ ! -d "$aside" ] || echo "The previous data of $name is in $aside. Delete it once the replacement has finished."
}

owns_files() {
  [ -d "$first_data/system" ] || return 0
  [ ! -e /etc/cassandra/changing-owner ] || return 1
  case "$(stat -c %U "$first_data/system")" in
    cassandra | root) ;;
    *) systemctl is-active --quiet cassandra ;;
  esac
}
# The directories may be links, so only the previous ID's files change. That ID is never root.
own_files() {
  ! owns_files || return 0
  [ -s /etc/cassandra/changing-owner ] || stat -c %u "$first_data/system" >/etc/cassandra/changing-owner
  previous=$(cat /etc/cassandra/changing-owner)
  for folder in $(echo "$data,$data_dirs,$commitlog_dir,$hints_dir,$caches_dir,$cdc_dir" | tr ',' ' '); do
    [ ! -d "$folder" ] || chown -R --from="$previous" cassandra:cassandra "$folder/"
  done
  rm /etc/cassandra/changing-owner
}

case "${1:-}" in
  owns-files) owns_files ;;
  own-files) own_files ;;
  has-data) has_data ;;
  ask) ask ;;
  allow-start) touch "$allowed" ;;
  start-allowed) start_allowed ;;
  set-aside) set_aside ;;
  nothing-to-set-aside) ! is_unusable ;;
  *) die "usage: cassandra-membership TASK, see $0" ;;
esac
