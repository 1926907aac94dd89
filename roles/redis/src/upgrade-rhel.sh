#!/bin/sh
# usage: upgrade MIN_MAJOR none|replaced|kept
# The counterpart of upgrade.sh for the RHEL family, where one package has the server and Sentinel.
die() { echo "$*" >&2; exit 1; }
server=$(rpm_version redis)
if [ -z "$server" ]; then
  [ "$2" != kept ] || die 'This host has data of Redis, but no package. Install the version that wrote the data, then apply again.'
elif [ "$2" != none ] && rpm_older "$server" "$1"; then
  die "redis $server is too old for this role, and may have data. Back up its data directory, upgrade the package yourself, then apply again."
fi
