#!/bin/sh
# usage: installation OTHER_ENGINE [MODULE_PATH...]
# Reports a host's package versions and modules as NAME=VALUE lines. Read-only.
# shellcheck disable=SC2154
other=$1
shift
conf=/etc/$engine/$engine.conf
values() { sed -n "/^[[:blank:]]*$1[[:blank:]][[:blank:]]*/I { s///; s/\r//g; s/[[:blank:]]*\$//; p; }" "$2" 2>/dev/null; }

installed_version "$server_package" | sed 's/^/installed=/'
report_candidate
[ ! -s "/etc/$engine/users.acl" ] || echo member=yes

# Reports the `databases` lines of file $1 and its includes in the server's order, and the includes that load modules.
# $2 is the nesting depth.
scan() {
  [ "$2" = 0 ] || [ -z "$(values loadmodule "$1")" ] || echo "included=$1"
  [ "$2" -lt 8 ] || return 0
  tr -d "\"'\\r" 2>/dev/null <"$1" | awk 'tolower($1) ~ /^(include|databases)$/ { $1 = tolower($1); print }' | while read -r key value; do
    case "$key" in
      databases) echo "databases=$value" ;;
      # An include may be a wildcard.
      include) for file in $value; do scan "$file" $(($2 + 1)); done ;;
    esac
  done
}
values loadmodule "$conf" | sed 's/^/module=/'
# A module's settings have its name and a dot in front, except for the modules of Redis 8.
awk 'tolower($1) ~ /^([a-z0-9_-]+[.]|(search|ts|bf|cf)-)/ { print "module-setting=" tolower($1) }' "$conf" 2>/dev/null
scan "$conf" 0
if [ -e "$conf" ] && [ ! -s "/etc/$engine/users.acl" ]; then
  bind=$(values bind "$conf" | tail -n 1)
  echo "bind=${bind:-*}"
  values requirepass "$conf" | grep -q "[^\"']" || echo open=yes
fi
# The new names serve as passwords, so leave them out.
awk 'tolower($1) == "rename-command" { print "renamed=" tolower($2) }' "$conf" 2>/dev/null
units=/etc/systemd/system
grep -rls -e '^[^#;]*--loadmodule' "$units/$server_package.service" "$units/$server_package.service.d" "$units/$engine-server.service.d" |
  sort -u | sed 's/^/included=/'
for path in "$@"; do [ -f "$path" ] || echo "missing=$path"; done

if [ -s "/etc/$other/users.acl" ]; then
  echo other=member
elif [ -s "/var/lib/$other/dump.rdb" ] || [ -d "/var/lib/$other/appendonlydir" ]; then
  echo other=data
fi
