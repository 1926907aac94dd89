#!/bin/sh
# Prints the addresses and ports of a relay from ansible-restund, until its unit has been replaced.
set -eu
unit=/etc/systemd/system/restund.service
grep -qsF /etc/restund.conf "$unit" || exit 0
if grep -qx '# Written by Rolecall.' "$unit"; then exit 0; fi
awk '{ print "range", $1 "-" $2 }' /proc/sys/net/ipv4/ip_local_port_range
[ -f /etc/restund.conf ] || exit 0
awk -F '[ \t,]+' '$1 ~ /^((udp|tcp|tls)_listen|turn_(public|relay)_addr)$/ && !seen[$1]++ { print $1, $2 }' /etc/restund.conf
