#!/bin/sh
# usage: check-sizes STAMP-FILE
# Fails if a message since the last check is too long to ship in full. rsyslog truncates it without reporting that.
set -eu
stamp=$1
since=-1h
[ ! -e "$stamp" ] || since=@$(date -r "$stamp" +%s.%6N)
touch "$stamp.next"
# Older versions of journalctl search only the first 64 KiB of a compressed message, and less without --all.
# journalctl also exits with 1 if nothing matches, but then prints nothing.
if ! found=$(journalctl --quiet --all --since="$since" --grep='(?s)^.{65000}' --output=json --output-fields=PRIORITY 2>&1) && [ -n "$found" ]; then
  echo "<3>Could not check for truncated messages: $found" >&2
  exit 1
fi
status=0
for cursor in $(printf '%s\n' "$found" | sed -n 's/.*"__CURSOR" *: *"\([^"]*\)".*/\1/p'); do
  size=$(journalctl --all --lines=1 --cursor="$cursor" --output=cat | wc -c)
  # 1 MiB, less room for the header. A message that cannot be read may be too long as well.
  if [ "$size" -gt $((1023 * 1024)) ] || [ "$size" -eq 0 ]; then
    echo "<3>Collectors get at most 1 MiB of a message. Read this one in full with: journalctl --all --lines=1 --cursor='$cursor'" >&2
    status=1
  fi
done
mv "$stamp.next" "$stamp"
exit "$status"
