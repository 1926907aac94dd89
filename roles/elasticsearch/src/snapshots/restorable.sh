#!/bin/sh
# usage: restorable MANIFEST PRODUCT VERSION [DATA_DIRECTORY [ARCHIVE_DIRECTORY...]]
# Checks a backup's manifest before a cluster is created for it. Each directory needs room for one copy of the data. The
# archive directories count only if the backup travels through the controller.
set -eu
manifest=$1 product=$2 version=$3
shift 3

abort_restore() { die "$*. Nothing was restored."; }
note() { sed -n "s/^note $1 //p" "$manifest"; }

# Prints the free bytes and the mount point of the file system on which a directory is or will be.
file_system_of() {
  path=$(realpath -m "$1")
  while [ ! -e "$path" ]; do
    path=$(dirname "$path")
  done
  df -B1 --output=avail,target "$path" | sed 1d | grep . || abort_restore "cannot determine the free space in $path"
}

saved=$(note version)
[ -n "$saved" ] || abort_restore 'the artifact in --from is not a backup of this role'
[ "$(note product)" = "$product" ] || abort_restore "the backup is from $(note product), but the site runs $product"
oldest=$(printf '%s\n' "${saved%%-*}" "${version%%-*}" | sort -V | head -n 1)
if [ "$oldest" != "${saved%%-*}" ] || [ "${version%%.*}" -gt $((${saved%%.*} + 1)) ]; then
  abort_restore "version $version cannot restore a snapshot of $saved. Set server.version to $saved"
fi

bytes=$(note bytes)
[ -n "$bytes" ] && [ $# -gt 0 ] || exit 0
[ "$(note storage)" = controller ] || set -- "$1"
file_systems=$(for directory; do file_system_of "$directory"; done)
shortage=$(echo "$file_systems" | awk -v bytes="$bytes" '
  { free[$2] = $1; needed[$2] += bytes }
  END { for (at in free) if (needed[at] > free[at]) printf "%.0f MiB in %s, which has %.0f MiB free. ", needed[at] / 2^20, at, free[at] / 2^20 }
')
[ -z "$shortage" ] || abort_restore "the restore needs ${shortage}Free some space, or mount the data disk"
