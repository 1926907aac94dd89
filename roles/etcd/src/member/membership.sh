# shellcheck shell=sh disable=SC2154 # common.sh defines the settings.
# Bootstraps the cluster, and adds and removes members.

create_cluster() {
  ! has_data || die "$name cannot bootstrap a new cluster, because $data already contains data."
  ! list_members_at_others || die "$name cannot bootstrap a new cluster, because the other hosts already run one. Apply again."
  is_usable || die "$name cannot bootstrap a new cluster, because it had data before. See: $guard check"
  set_data_aside
  first_start new "$name=$peer"
}

# usage: join MODE
# Old data is moved aside only after a quorum has confirmed that its member no longer exists.
join() {
  tries=0 added=no
  while [ "$tries" -lt 60 ]; do
    [ "$tries" -eq 0 ] || sleep 2
    tries=$((tries + 1))
    list_members "$others" || continue
    entry=$(own_entry)
    case "$added $entry" in
      "$added ")
        set_data_aside
        added=yes
        ctl "$others" member add "$name" --learner --peer-urls="$peer" >/dev/null || continue
        list_members "$others" || continue
        [ -n "$(own_entry)" ] || continue
        ;;
      yes*', unstarted, '* | *', unstarted, '*', false') set_data_aside ;;
      *)
        # A learner has acknowledged no writes, so it can always start over.
        case "$1 $entry" in
          join*', false') die "$name is a member of the cluster and its data is gone. Mount $data again, or add replace: ['$name'] to the site." ;;
        esac
        ctl "$others" member remove "${entry%%,*}" >/dev/null || :
        continue
        ;;
    esac
    first_start existing "$(initial_cluster)"
    return 0
  done
  die "Could not add $name to the cluster at $others in 60 attempts. Check that all other members are running."
}

# Copies the data, so that the old installation still works after a rollback. Continues an interrupted copy.
take_over() {
  if runs_foreign_etcd; then
    from=$(readlink "/proc/$pid/fd/"* | sed -n 's|/member/snap/db$||p' | head -n 1)
    [ -n "$from" ] || die "Could not find the data directory of the etcd that runs on $name."
    printf '%s\n' "$from" >"$adopting_marker.part"
    sync "$adopting_marker.part"
    mv "$adopting_marker.part" "$adopting_marker"
    systemctl stop etcd
  fi
  [ -e "$adopting_marker" ] || die "There is no running etcd on $name to take over."
  from=$(cat "$adopting_marker")
  if [ "$from" != "$data" ]; then
    set_data_aside
    rm -rf "$data/taking-over"
    cp -a "$from/member" "$data/taking-over"
    sync
    mv "$data/taking-over" "$data/member"
  fi
  chown -R etcd:etcd "$data/member"
  first_start existing "$name=$peer"
  mv "$adopting_marker" "$adopted_marker"
}

ensure_membership() {
  if may_start "$1"; then return 0; fi
  if [ "$1" = take-over ] || [ -e "$adopting_marker" ]; then
    take_over
    return
  fi
  ! runs_foreign_etcd || die "Another installation of etcd is running on $name. Stop it with: systemctl disable --now etcd"
  case "$1" in
    found) create_cluster ;;
    join | replace | rejoin) join "$1" ;;
    restore) restore "$2" ;;
    *) die "usage: etcd-member take-part found|join|replace|rejoin|take-over|restore" ;;
  esac
}

is_config_final() { has_data && [ ! -e "$adopted_marker" ] && [ "$(value initial-cluster-state)" = existing ] && [ "$(value initial-cluster)" = "$name=$peer" ]; }

finalize_config() {
  tries=0 size=''
  while [ "$tries" -lt 60 ]; do
    [ "$tries" -eq 0 ] || sleep 1
    tries=$((tries + 1))
    # Attempts do not count while data is arriving.
    now=$(du -sk "$data/member" | cut -f 1)
    [ "$now" = "$size" ] || { size=$now tries=1; }
    list_members "$all_endpoints" || continue
    entry=$(own_entry)
    case "$entry" in
      *', true') ctl "${others:-$here}" member promote "${entry%%,*}" >/dev/null || continue ;;
      *", $peer, "*', false') ;;
      # An adopted member still has its old address.
      *', false') ctl "$here" member update "${entry%%,*}" --peer-urls="$peer" >/dev/null || continue ;;
      *) continue ;;
    esac
    responds || continue
    # Members write the commit index to disk only with the next entry. Until then, a power cut makes them forget the promotion.
    append_entry "$here" || continue
    # From here on, a start without data must fail. It is unsafe both to bootstrap again and to return empty under the
    # old ID.
    first_start existing "$name=$peer"
    rm -f "$adopted_marker"
    return 0
  done
  die "$name did not become a voting member. See: journalctl -u etcd"
}

# A local equivalent of `controller replace`, for when an unfinished recipe holds the cluster's lock.
rejoin() {
  [ -n "$others" ] || die "$name is the only member, so it cannot rejoin. Restore a backup."
  if responds; then
    finalize_config
    label
    echo "$name is a working member."
    return
  fi
  list_members "$others" || die "$name cannot rejoin, because the other members have no quorum."
  if has_data && [ -z "$(own_entry)" ]; then die "$name was removed from the cluster. Apply the site instead."; fi
  chown etcd:etcd "$data"
  join rejoin
  timeout 21600 systemctl start etcd
  finalize_config
  label
  echo "$name has rejoined the cluster."
}

# usage: remaining_members_respond ID
# Checks that all members except ID vote and respond.
remaining_members_respond() {
  remaining=$(printf '%s\n' "$members" | awk -F ', ' -v id="$1" '$1 != id { print ($6 == "false" && $5 != "" ? $5 : "-") }')
  [ -n "$remaining" ] || return 1
  for endpoint in $remaining; do
    [ "$endpoint" != - ] || {
      echo "A member is not voting yet." >&2
      return 1
    }
    responds "$endpoint" || {
      echo "$endpoint is not responding." >&2
      return 1
    }
  done
}

# usage: remove_member NAME PEER [working]
# A working member is removed only if all others work too. Retries, because a cluster that has just lost a member
# rejects changes for a few seconds.
remove_member() {
  end=$(($(date +%s) + 90))
  while :; do
    if list_members "$here"; then
      entry=$(entry_of "$1" "$2")
      if [ -z "$entry" ]; then
        # Force the commit index to disk, as after a promotion.
        append_entry "$here" && {
          echo "$1 is not a member"
          return 0
        }
      elif [ "$3" != working ] || remaining_members_respond "${entry%%,*}"; then
        ctl "$here" member remove "${entry%%,*}" && append_entry "$here" && return 0
      fi
    fi
    [ "$(date +%s)" -lt "$end" ] || die "Could not remove $1 from the cluster within 90 s. See: controller doctor"
    sleep 1
  done
}
