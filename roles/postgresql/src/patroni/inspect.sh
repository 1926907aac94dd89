#!/bin/bash
# usage: inspect USE VERSION PORT DATA
#
# Prints this host's state, one fact per line.
set -u
use=$1 version=$2 port=$3 data=$4
config=/etc/patroni
has_data() { [ -s "$data/global/pg_control" ]; }

if [ -e "$config/config.yml" ] && ! grep -qF "\"scope\": \"$use\"" "$config/config.yml"; then
  echo 'foreign it has another Patroni cluster. Choose another host'
elif [ ! -e "$config/config.yml" ] && pgrep -x patroni >/dev/null; then
  echo 'foreign it runs a hand-made Patroni. Create the cluster on other hosts, and move the data with pg_dump'
elif compgen -G '/etc/postgresql/*/*/postgresql.conf' >/dev/null; then
  echo "foreign it has one of Debian's PostgreSQL clusters. Move its data with pg_dump, and remove it with pg_dropcluster"
elif has_data && [ "$(cat "$data/PG_VERSION")" != "$version" ]; then
  echo "foreign its data is from PostgreSQL $(cat "$data/PG_VERSION"). Set \`version\` to that"
fi
if has_data; then echo has-data; fi
if has_data && [ ! -e "$data/standby.signal" ] && "/usr/lib/postgresql/$version/bin/pg_isready" -q -p "$port" -U postgres; then echo primary; fi
if [ -e "$config/was-member" ]; then echo was-member; fi
if [ -e "$data.restoring" ]; then echo restoring; fi
if [ -L "${data%/*}" ] && [ -d "${data%/*}" ]; then echo linked; fi
for path in "$data/pg_wal" "$data"/pg_tblspc/*; do
  if [ -e "$path" ] && [ "$(stat -Lc %d "$path")" != "$(stat -Lc %d "$data")" ]; then echo other-volume; fi
done
