#!/bin/sh
# usage: check-backlog STATE-FILE
# Fails if the shipper has stopped reading the journal, or if journald has deleted messages before they were read.
set -eu
state=$1
# The shipper saves its position after every 100 messages.
NORMAL_BACKLOG=200

exit_with_alert() {
  echo "<3>$1 Check that the collectors are up, or raise maxDiskSpace." >&2
  exit 1
}

[ -s "$state" ] || exit 0
cursor=$(cat "$state")
saved=$(date -u -r "$state" +%Y-%m-%dT%H:%M:%SZ)
# The pipe below would hide a damaged cursor or an unreadable journal.
journalctl --quiet --cursor="$cursor" --lines=1 >/dev/null
# If the cursor's own entry is gone, journalctl starts at the next one.
backlog=$(journalctl --quiet --cursor="$cursor" --output=json --output-fields=PRIORITY | head -n "$NORMAL_BACKLOG")
[ "$(printf '%s\n' "$backlog" | wc -l)" -eq "$NORMAL_BACKLOG" ] || exit 0
case $backlog in
  *"${cursor#*;b=}"*) ;;
  *) exit_with_alert "journald has deleted messages that were not shipped. The gap starts at about $saved." ;;
esac
[ -z "$(find "$state" -mmin +10)" ] || exit_with_alert "No messages have been queued since $saved. They are lost once journald deletes them."
