#!/bin/sh
# usage: check-rules GLOBAL FILE
# Validates the rules in FILE on their own, or else together with logrotate's global configuration.
# Ubuntu sets `su root adm` there, because its /var/log is not writable by root alone.
[ -e "$1" ] || exec logrotate -d "$2"
logrotate -d "$2" >/dev/null 2>&1 && exit
# Includes are stripped from GLOBAL, because they would pull in the previous version of FILE.
globals=$(mktemp) || exit 1
sed '/^[[:blank:]]*include[[:blank:]]/d' "$1" >"$globals" && logrotate -d "$globals" "$2"
code=$?
rm -f "$globals"
exit $code
