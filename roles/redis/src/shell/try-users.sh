#!/bin/sh
# usage: try-users FILE [MODULE…]
# Checks that a server accepts the ACL file. Rules may name the commands of these modules, or else of the configured ones.
# shellcheck disable=SC2154
set -u
file=$1
shift
create_trial_dir

# Without its line, the default user needs no password.
sed '/^user default /d' "$file" >"$trial_dir/users" || exit 1
{
  echo "aclfile $trial_dir/users"
  if [ "$#" -gt 0 ]; then
    printf 'loadmodule %s\n' "$@"
  else
    grep -is '^[[:blank:]]*loadmodule[[:blank:]]' "/etc/$engine/$engine.conf"
  fi
} >"$trial_dir/conf"
start_trial users
stop_trial
