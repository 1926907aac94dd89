#!/bin/sh
# usage: reload-apparmor PROFILE
set -eu
profile=/etc/apparmor.d/$1
[ -e "$profile" ] || exit 0
# A profile that the administrator has unloaded stays unloaded.
loaded=$(cat /sys/kernel/security/apparmor/profiles)
echo "$loaded" | grep -q "^$1 (" || exit 0
# The cache does not notice that an included file was deleted.
apparmor_parser --replace --skip-read-cache --write-cache "$profile"
