#!/bin/sh
# usage: pin check|write FILE
# Keeps apt from installing a later major version than the installed one. Other versions keep their priorities.
# shellcheck disable=SC2154
set -eu
version=$(installed_version "$server_package")
version=${version#*:}
major=${version%%.*}
[ -n "$major" ] || die "$server_package is not installed"
pin="# Written by Rolecall. To upgrade, see \"Run Redis\" in its manual.
Package: $engine $engine-server $engine-sentinel $engine-tools
Pin: version /^([0-9]+:)?($(seq -s '|' $((major + 1)) $((major + 20))))[.]/
Pin-Priority: -1"

if [ "$1" = check ]; then
  [ "$(cat "$2" 2>/dev/null)" = "$pin" ]
else
  printf '%s\n' "$pin" >"$2.new"
  chmod 644 "$2.new"
  mv "$2.new" "$2"
fi
