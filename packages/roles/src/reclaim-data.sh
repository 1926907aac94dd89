#!/bin/sh
# usage: reclaim-data check|apply UNIT ACCOUNT DIRECTORY…
set -eu
task=$1
unit=$2
account=$3
shift 3
uid=$(id -u "$account" 2>/dev/null) || uid=0

# Through a link of its own, the account could claim any other user's files.
has_only_root_links() {
  path=$1
  while [ -n "$path" ]; do
    [ ! -L "$path" ] || [ "$(stat -c %u "$path")" = 0 ] || return 1
    path=${path%"${path##*/}"}
    path=${path%/}
  done
}

for directory in "$@"; do
  [ -d "$directory" ] || continue
  has_only_root_links "$directory" || continue
  # A package may have changed the owner of the directory alone. Root owns new mount points and the guard's stamps.
  owner=$(find "$directory/" -maxdepth 1 ! -uid 0 ! -uid "$uid" -printf %U -quit)
  [ -n "$owner" ] || continue
  # An operator may run the service as another user, or share its directory on purpose.
  user=$(systemctl show -P User "$unit")
  if [ "${user:-$account}" != "$account" ] || systemctl is-active -q "$unit"; then
    exit 0
  fi
  [ "$task" = apply ] || exit 1
  # chown changes each directory after its contents, so an interrupted run is repeated.
  "$(command -v gnuchown || echo chown)" -Rh --from="$owner" "$account:$(id -g "$account")" "$directory/."
done
