#!/bin/sh
# usage: try-settings FILE KEY...
# Checks that a server starts with these keys and the modules from the configuration FILE.
# Also rejects a FILE that takes modules or databases from a member, as removing them from the site's settings does.
# shellcheck disable=SC2015,SC2154
set -u
file=$1
shift
conf=/etc/$engine/$engine.conf
values() { awk -v key="$1" 'tolower($1) == key { print $2 }' "$2" 2>/dev/null | tr -d "\"'\\r"; }
module_names() { sed -n 's/^module:name=\([^,]*\),.*/\1/p'; }
refuse_unload() { die "This change would unload $1, which the data may need: list it in settings.loadmodule"; }
# The role's keys are missing before a host joins, and are removed with the role.
is_managed() { [ "$(values aclfile "$1")" = "/etc/$engine/users.acl" ] && [ -n "$(values replica-announce-ip "$1")" ]; }

needed=
if is_managed "$conf" && is_managed "$file"; then
  before=$(values databases "$conf" | tail -n 1) after=$(values databases "$file" | tail -n 1)
  [ "${after:-16}" -ge "${before:-16}" ] ||
    die "This change would leave ${after:-16} databases, and mix up the keys of the higher ones: set settings.databases to ${before:-16}"
  for path in $(values loadmodule "$conf"); do
    ! values loadmodule "$file" | sed 's|.*/||' | grep -qxF "${path##*/}" || continue
    # A new file may be another version of the same module, so compare the names that they register.
    needed=$("/usr/local/lib/rolecall/$engine-member" ask server info modules 2>/dev/null | module_names)
    [ -n "$needed" ] && [ -n "$(values loadmodule "$file")" ] || refuse_unload "$path"
  done
fi
[ -n "$*$needed" ] || exit 0

create_trial_dir
awk -v keys=" loadmodule $* " 'NF && index(keys, " " tolower($1) " ")' "$file" >"$trial_dir/conf" || exit 1
start_trial settings
loaded=$("$engine-cli" -s "$trial_dir/socket" info modules | module_names)
stop_trial
for name in $needed; do printf '%s\n' "$loaded" | grep -qxF "$name" || refuse_unload "the module $name"; done
