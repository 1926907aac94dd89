#!/bin/sh
# usage: extra-modules FILE_NAME...
# Fails if a host that is not a member yet loads a module other than these.
# shellcheck disable=SC2154
[ ! -s "/etc/$engine/users.acl" ] || exit 0
status=0
for path in $(awk 'tolower($1) == "loadmodule" { print $2 }' "/etc/$engine/$engine.conf" 2>/dev/null | tr -d "\"'\\r"); do
  printf '%s\n' "$@" | grep -qxF "${path##*/}" || {
    echo "/etc/$engine/$engine.conf loads $path, but the primary does not" >&2
    status=1
  }
done
exit "$status"
