#!/bin/sh
# usage: reclaim-data check|apply UNIT ACCOUNT DIRECTORY…
set -eu
task=$1
unit=$2
account=$3
shift 3

for directory in "$@"; do
  [ -d "$directory" ] || continue
  owner=$(stat -L -c %u "$directory")
  # Root owns a new mount point.
  case "$owner" in
    0 | "$(id -u "$account" 2>/dev/null)") continue ;;
  esac
  # An operator may run the service as another user, or share its directory on purpose.
  user=$(systemctl show -P User "$unit")
  if [ "${user:-$account}" != "$account" ] || systemctl is-active -q "$unit"; then
    exit 0
  fi
  [ "$task" = apply ] || exit 1
  # chown changes the directory itself last, so an interrupted run is repeated.
  chown -Rh --from="$owner" "$account:$(id -g "$account")" "$directory/."
done
