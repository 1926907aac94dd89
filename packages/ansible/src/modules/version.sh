#!/bin/sh
# Usage: version.sh NAME PATTERN
# Succeeds if the package is installed in a version that matches PATTERN.
# shellcheck disable=SC2016 # dpkg-query fills these in.
found=$(dpkg-query --show --showformat='${db:Status-Status} ${Version}' "$1" 2>/dev/null)
# shellcheck disable=SC2254 # It is a pattern.
case "$found" in
  "installed "$2) ;;
  *) exit 1 ;;
esac
