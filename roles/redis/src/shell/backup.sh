#!/bin/sh
# usage: ENGINE-backup [FILE | --stream]
# Copies the data of an up-to-date member, and verifies the copy. With FILE, the manifest is FILE.manifest. With --stream,
# the data goes to standard output, and the manifest to BACKUP_MANIFEST. The variables come from common.sh.
# shellcheck disable=SC2015,SC2154
set -u
umask 077

# A primary that is cut off, with or without some replicas, does not know that the others have replaced it.
is_confirmed() { [ "$peers" = "$1" ] || [ "$("/usr/local/lib/rolecall/$engine-member" primary)" = "$1" ]; }

# Prints why this server may lack writes that the cluster has acknowledged, or nothing if it has all of them.
staleness() {
  [ ! -e "$unsynced" ] || {
    echo 'it has not finished its initial sync'
    return
  }
  info=$(ask info replication)
  case "$(field "$info" role)" in
    master) is_confirmed "$address" || echo 'it claims to be the primary, but no majority of the sentinels confirms that' ;;
    slave)
      primary=$(field "$info" master_host)
      [ "$(field "$info" master_link_status)" = up ] || {
        echo "its link to the primary $primary is down"
        return
      }
      primary_info=$(ask_at "$primary" "$port" info replication)
      [ "$(field "$primary_info" role)" = master ] || {
        echo "$primary is not responding as the primary"
        return
      }
      if ! is_confirmed "$primary"; then
        echo "it follows $primary, which no majority of the sentinels confirms as the primary"
        return
      fi
      tries=0
      until [ "$(field "$(ask info replication)" slave_repl_offset)" -ge "$(field "$primary_info" master_repl_offset)" ] 2>/dev/null; do
        tries=$((tries + 1))
        [ "$tries" -lt 30 ] || {
          echo "it has not caught up with the primary $primary within 30 s"
          return
        }
        sleep 1
      done
      ;;
    *) echo 'it is not responding' ;;
  esac
}
require_current() {
  reason=$(staleness)
  [ -z "$reason" ] || die "$product on $address was not backed up, because $reason. Check: $engine-member state"
}

# Redis counts a save as soon as it starts, so also wait for it to finish.
is_idle() {
  read_info
  [ "$(field "$info" loading)$(field "$info" rdb_bgsave_in_progress)" = 00 ] &&
    [ "$(field "$info" aof_rewrite_in_progress)$(field "$info" aof_rewrite_scheduled)" = 00 ]
}
await_idle() {
  until is_idle; do
    is_running || die "$engine-server is not running"
    sleep 1
  done
}

# usage: write_manifest FILE [IDENTITY]    The count comes from the copy, because the server's has moved on.
write_manifest() {
  description=$("$data_program" describe) || exit 1
  [ -z "${2:-}" ] || description=$(printf '%s\n' "$description" | grep -v '^\(identity\|position\) ' && echo "identity $2")
  write_file "$1" "$(printf '%s\n' "$description" | grep -v '^count ')" "count keys $keys"
}
# The controller and the repository compare the backups of different members, whose lineages are unrelated.
write_cluster_manifest() {
  identity=
  [ "$peers" = "$address" ] || identity=$(cluster_identity) || die "could not read the ids of the sentinels from $sentinel_conf"
  write_manifest "$1" "$identity"
}
publish() { sync "$part" && mv "$part" "$backup" || die "could not write $backup"; }

# The timer and `controller backup` share the temporary file.
exec 9>"$backup_dir/.lock" && flock -w 86400 9 || die "another backup holds $backup_dir/.lock"
tries=0
while :; do
  await_idle
  require_current
  read_info
  process=$(field "$info" run_id) before=$(field "$info" rdb_saves) keys_before=$(count_keys_in_info "$info")
  reply=$(ask bgsave 2>&1) && break
  # An automatic save started first.
  tries=$((tries + 1))
  [ "$tries" -lt 30 ] || die "$product did not start a snapshot: $reply"
  sleep 1
done
keys_after=$(count_keys_in_info "$(ask info keyspace)") && [ -n "$keys_before" ] || die "$product did not report how many keys it has"
await_idle
[ "$(field "$info" run_id)" = "$process" ] || die "$product restarted during the snapshot: run the backup again"
[ "$(field "$info" rdb_saves)" -gt "$before" ] && [ "$(field "$info" rdb_last_bgsave_status)" = ok ] ||
  die "$product could not write a snapshot: check /var/log/$engine/$engine-server.log and the free disk space"
locate_data
if [ "${1:-}" = --stream ]; then
  # Redis replaces its dump by renaming, so the open file never changes.
  exec 8<"$dir/$dump"
  part=/dev/fd/8
else
  part=$backup_dir/.part
  trap 'rm -f "$part"' EXIT
  cp "$dir/$dump" "$part" || die "could not copy $dir/$dump to $backup_dir"
fi
keys=$(count_keys_in_dump "$part") || die "the copy of $dir/$dump is damaged: $("$engine-check-rdb" "$part" 2>&1 | grep -A 1 'ERROR DETECTED' | tail -n 1)"
# Allow for keys that were written or expired between the two counts.
drift=$((keys_before > keys_after ? keys_before - keys_after : keys_after - keys_before))
difference=$((keys > keys_after ? keys - keys_after : keys_after - keys))
[ "$difference" -le $((drift * 2 + keys_after / 100)) ] || die "the copy of $dir/$dump was rejected: it has $keys keys, but the server has $keys_after"
if [ "${1:-}" = --stream ]; then
  write_cluster_manifest "$BACKUP_MANIFEST"
  # A slow repository must not hold up the local copies.
  exec cat <&8 9>&-
fi
backup=${1:-$backup_dir/$engine-$(timestamp).rdb}
if [ ! -x "$data_program" ]; then
  # An apply updates this script on all members before it installs that program on each.
  echo "warning: $data_program is missing, so this backup has no manifest and no old one is deleted [code: backup_scripts_outdated]" >&2
  publish
elif [ -n "${1:-}" ]; then
  write_cluster_manifest "$backup.manifest"
  publish
else
  advance_lineage
  mkdir -p "$backup_dir/.manifests"
  write_manifest "$backup_dir/.manifests/${backup##*/}"
  publish
  write_file "$backed_up" "$(lineage)"
  copies_program=/usr/local/sbin/rolecall-copies-$engine
  if [ -x "$copies_program" ]; then
    "$copies_program" rotate || exit 1
  else
    echo "warning: $copies_program is missing, so no old backup is deleted [code: backup_scripts_outdated]" >&2
  fi
fi
echo "$keys keys"
