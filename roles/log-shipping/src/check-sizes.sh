#!/bin/sh
# usage: check-sizes STAMP-FILE
# Fails if a message since the last check is too long to ship in full. rsyslog truncates it without reporting that.
set -eu
stamp=$1
since=-1h
[ ! -e "$stamp" ] || since=@$(date -r "$stamp" +%s.%6N)
touch "$stamp.next"
# 1 MiB, less room for the header. journalctl also exits with 1 if nothing matches, but then prints nothing.
if ! found=$(journalctl --quiet --since="$since" --grep='(?s)^(?:.{1024}){1023}' --output=json --output-fields=PRIORITY 2>&1) && [ -n "$found" ]; then
  echo "<3>Could not check for truncated messages: $found" >&2
  exit 1
fi
mv "$stamp.next" "$stamp"
cursors=$(printf '%s\n' "$found" | sed -n 's/.*"__CURSOR" *: *"\([^"]*\)".*/\1/p' | head -n 100)
for cursor in $cursors; do
  echo "<3>Collectors get at most 1 MiB of a message. Read this one in full with: journalctl --all --lines=1 --cursor='$cursor'" >&2
done
[ -z "$cursors" ]
