#!/bin/sh
# usage: serves CHRONY_CONFIG
# Reports whether this host already serves time. Prints `runs PROGRAM` for a daemon that chrony would replace, and the
# lines of the chrony configuration that concern clients. Read-only.
set -eu
conf=$1
kept='# As it was before:'

if pgrep -x ntpd >/dev/null; then
  # shellcheck disable=SC2016 # dpkg fills these in
  program=$(dpkg-query -W -f '${db:Status-Status} ${Package}\n' openntpd ntpsec ntp 2>/dev/null | sed -n 's/^installed //p' | sort -r | head -n 1)
  # Only openntpd has no clients unless it is configured to listen.
  if [ "$program" != openntpd ] || grep -qsE '^[[:blank:]]*listen[[:blank:]]' /etc/openntpd/ntpd.conf; then
    echo "runs ${program:-ntpd}"
  fi
fi

[ -e "$conf" ] && [ -x /usr/sbin/chronyd ] || exit 0
if grep -qx '# Written by Rolecall.' "$conf"; then
  # Skip the role's own `allow` lines, which come before the marker.
  sed "1,/^$kept\$/d" "$conf"
else
  sed -nE 's/^[[:blank:]]*confdir[[:blank:]]+//p' "$conf" | tr -s '[:blank:]' '\n' | while read -r folder; do
    find "$folder" -maxdepth 1 -name '*.conf' 2>/dev/null
  done | sort | xargs cat "$conf"
fi | sed -nE 's/^[[:blank:]]*((allow|deny|local|port|bindaddress|binddevice|broadcast|ratelimit|clientloglimit|keyfile|ntpsigndsocket|smoothtime|ntsport|ntsprocesses|ntsserver(cert|key)|maxntsconnections)([[:blank:]].*)?)$/line \1/p' | awk '!seen[$0]++'
