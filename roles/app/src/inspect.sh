#!/bin/sh
# usage: inspect USE MARK [REPOSITORY REF SSH-COMMAND]
#
# Prints what the host has of an application, and where REF points.
use=$1 root=/opt/$1

unit=$(find /etc/systemd/system /lib/systemd/system/ -maxdepth 1 -name "$use.service" | head -n 1)
if [ -n "$unit" ] && [ "$(head -n 1 "$unit")" != "$2" ]; then echo "foreign $unit"; fi
if [ -n "$(ls -A "$root" 2>/dev/null)" ] && [ ! -e "$root/.rolecall" ]; then echo "foreign $root"; fi
home=$(getent passwd "$use" | cut -d : -f 6)
if [ -n "$home" ] && [ "$home" != "/var/lib/$use" ]; then echo "foreign the user $use"; fi
if [ -L "$root/current" ]; then echo "current $(basename "$(readlink "$root/current")")"; fi
for release in "$root"/releases/*; do
  if [ -f "$release/.git/HEAD" ]; then echo "release ${release##*/} $(cat "$release/.git/HEAD")"; fi
done
# This only feeds a warning. Pruning makes its own check.
timeout 5 /usr/local/lib/rolecall/app held "$root" 2>/dev/null
[ $# -gt 2 ] || exit 0

if [ -n "$5" ]; then export GIT_SSH_COMMAND="$5"; fi
if refs=$(GIT_TERMINAL_PROMPT=0 timeout 20 git ls-remote -- "$3" "$4" "$4^{}" 2>&1); then
  echo "$refs" | sed -n 's/^\([0-9a-f]\{40\}\)\t\(.*\)/ref \2 \1/p'
  echo listed
else
  echo "unreachable $(echo "${refs:-timed out}" | tr '\n' ' ' | cut -c 1-400)"
fi
