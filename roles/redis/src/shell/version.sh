#!/bin/sh
# usage: version MIN_PACKAGE OLDEST_MAJOR NEWEST_MAJOR [PRIMARY_SERIES]
# Checks the installed version. The plan cannot know it if the same apply adds a repository.
# shellcheck disable=SC2154
package=$(installed_version "$server_package")
[ -n "$package" ] || exit 0
# The apply upgrades an older package without data before it gets here.
! is_older "$package" "$1" || exit 0
version=${package#*:}
if [ "${version%%.*}" -lt "$2" ] || [ "${version%%.*}" -gt "$3" ]; then
  die "$engine-server $package is not supported"
fi
if [ -n "${4:-}" ] && [ ! -s "/etc/$engine/users.acl" ] && is_older "$version" "$4"; then
  die "$engine-server $package is older than the primary's $4, and may be unable to read its data"
fi
