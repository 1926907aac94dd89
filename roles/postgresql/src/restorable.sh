#!/bin/bash
# usage: restorable USE DATA REPOSITORY TIME ARCHIVE HEADER
#
# The checks of a restore's preview, which runs unprivileged. shared/check-restore.sh has the others.
# HEADER is the line that names the site's repository in pgBackRest's configuration, or empty.
set -eu -o pipefail
use=$1 data=$2 repository=$3 time=$4 archive=$5 header=$6
config=/etc/pgbackrest/rolecall-$use.conf

! mountpoint -q "$data" || die "$data is a mount point, so it cannot be moved aside. Mount the disk elsewhere, and link to a directory on it."
[ -L "$data/pg_wal" ] || ! mountpoint -q "$data/pg_wal" || die "$data/pg_wal is a mount point. Mount it elsewhere, and link to it."
[ -z "$(ls -A "$data/pg_tblspc" 2>/dev/null)" ] || die 'A cluster with tablespaces can only be restored on another host.'
if [ -n "$time" ]; then
  seconds=$(date -d "$time" +%s)
  [ "$seconds" -le "$(date +%s)" ] || die "$time is in the future."
fi
if [ -n "$archive" ]; then
  [ ! -e "$repository/backup/$use" ] || [ -e "$data.restoring" ] ||
    die "This host has its own backups. Restore without --from, or stop PostgreSQL and move $repository away."
elif [ -e "$config" ] && [ "$(sed -n '/^# Repository: /p' "$config")" != "$header" ]; then
  die "This host is set up for another backup repository. Apply the site first, or restore on a blank host."
elif [ -e "$config" ] && [ -z "$header" ]; then
  first=$(pgbackrest --config="$config" --stanza="$use" --output=json info | grep -oE '"stop":[0-9]+' | sed -n '1s/.*://p') ||
    die 'There is no backup yet. If the repository is on another disk, mount that disk.'
  [ -z "$time" ] || [ "$seconds" -gt "$first" ] || die "The oldest backup is from $(date -u -d "@$first" +%FT%TZ)."
fi
