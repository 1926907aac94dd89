#!/bin/sh
# usage: report-gap SPOOL
# Runs before the shipper starts. The warning goes to the journal, and from there to the collectors.
set -eu
# rsyslog deletes a queue's index only if it stops cleanly with an empty queue.
for index in "$1"/to-*.qi; do
  [ -e "$index" ] || continue
  echo '<4>The shipper stopped before delivery was confirmed. Up to 24 messages per collector may be only in this journal.' >&2
  break
done
