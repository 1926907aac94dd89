#!/bin/sh
# usage: upgrade MIN_MAJOR none|replaced|kept
# The counterpart of upgrade.sh for the RHEL family, where one package has the server and Sentinel.
# shellcheck disable=SC2154
server=$(installed_version "$engine")
if [ -z "$server" ]; then
  [ "$2" != kept ] || die "This host has data of $product, but no package. Install the version that wrote the data, then apply again."
elif [ "$2" != none ] && is_older "$server" "$1"; then
  die "$engine $server is too old for this role, and may have data. Back up its data directory, upgrade the package yourself, then apply again."
fi
