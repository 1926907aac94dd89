# shellcheck shell=bash disable=SC2154
# Guards the volumes of the data directory, its WAL and its tablespaces. They cannot have the start guard's stamp, because
# pg_basebackup and pg_rewind would replace it with the primary's. Part of patroni.sh.

volumes_file() { echo "${data%/*}/volumes"; }

# Prints each real path and its mount point, unless the stamped directory is on the same volume.
list_volumes() {
  local path mount
  print_paths | while read -r path; do
    mount=$(mount_of "$path")
    [ "$mount" = "$(mount_of "${data%/*}")" ] || printf '%s\t%s\n' "$(realpath -m "$path")" "$mount"
  done
}

# Exits with 75, which makes the start guard wait.
require_volumes() {
  local paths path mount
  [ -e "$(volumes_file)" ] || return 0
  paths=$(print_paths | xargs -d '\n' realpath -m)
  while IFS=$'\t' read -r path mount; do
    if grep -qxF "$path" <<<"$paths" && ! mountpoint -q "$mount"; then
      echo "$path was on $mount. Mount the disk again, or delete $(volumes_file) if the data has moved" >&2
      exit 75
    fi
  done <"$(volumes_file)"
}

has_recorded_volumes() { [ "$(list_volumes)" = "$(cat "$(volumes_file)" 2>/dev/null)" ]; }

record_volumes() {
  require_volumes
  has_recorded_volumes || list_volumes | install -m 644 -T /dev/stdin "$(volumes_file)"
}
