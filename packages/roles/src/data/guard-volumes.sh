# shellcheck shell=sh disable=SC2154,SC2034 # Part of start-guard.sh, whose variables it shares.
# Checks that the volumes of the data directories are mounted.

# Prints the volumes inside the data directories, which have no stamp. A service's own mounts have no unit or line in fstab.
inner_volumes() {
  printf '%s\n' "$current" | while read -r directory; do
    {
      findmnt --fstab --list --noheadings --output TARGET
      unit_volumes
    } | parent=$(realpath -m "$directory")/ awk 'index($0, ENVIRON["parent"]) == 1'
  done 2>/dev/null | grep -vxF -- "$current"
}

# After a crash, a copy from the last seconds has the current stamp, and only its missing volume reveals it. So while the
# service runs, each directory is saved with its mount point on the next line.
save_mounts() {
  listing=$(inner_volumes | while read -r volume; do ! mountpoint -q "$volume" || printf '%s\n' "$volume"; done)
  [ "$listing" = "$(cat "$inner" 2>/dev/null)" ] || write "$inner" "$listing" || return 1
  listing=$(printf '%s\n' "$recorded" | while read -r directory; do
    printf '%s\n' "$directory" "$(findmnt --noheadings --first-only --output TARGET --target "$directory")"
  done)
  [ "$listing" = "$(cat "$mounts" 2>/dev/null)" ] || write "$mounts" "$listing"
}

compare_mounts() {
  if [ -f "$inner" ]; then
    missing=$(inner_volumes | grep -xFf "$inner" | while read -r volume; do mountpoint -q "$volume" || printf '%s ' "$volume"; done)
    [ -z "$missing" ] || verdict=unknown problem="part of its data is on ${missing% }, which is not mounted"
  fi
  [ -f "$mounts" ] || return 0
  while read -r directory && read -r volume; do
    # findmnt escapes some characters, and such a name cannot be checked.
    case "$volume" in '' | / | *\\*) continue ;; esac
    printf '%s\n' "$current" | grep -qxF -- "$directory" || continue
    mountpoint -q "$volume" || verdict=unknown problem="$directory was on the volume $volume, which is not mounted"
  done <"$mounts"
}

# RequiresMountsFor misses a volume behind a symbolic link, and one whose path is only known on the host.
await_mounts() {
  waited=0
  while [ "$waited" -lt 30 ] && systemctl list-jobs --no-legend 2>/dev/null | grep -q '\.mount  *start'; do
    sleep 1
    waited=$((waited + 1))
  done
}

# Without a record, only fstab and the mount units show where the data belongs.
find_missing_volume() {
  current=$(directories 2>/dev/null) && [ -n "$current" ] || return 1
  {
    printf '%s\n' "$current"
    inner_volumes
  } | while read -r directory; do
    check_location "$directory" 2>&1
  done | head -n 1 | grep .
}

is_network_volume() { stat -f -c %T "$1/" | grep -qE '^(nfs|cifs|smb|ceph|fuse|gfs|gpfs|ocfs2|lustre|v9fs)'; }
