#!/bin/bash
# Prints this host's PostgreSQL clusters, one fact per line. It does not connect to them.
set -u
apt-cache depends postgresql 2>/dev/null | sed -n 's/^ *Depends: <\?postgresql-\([0-9]*\)>\?$/default \1/p'
if pgrep -x patroni >/dev/null; then echo 'foreign Patroni manages it'; fi

declare -A known
if command -v pg_lsclusters >/dev/null; then
  clusters=$(pg_lsclusters --no-header) || exit 1
  while read -r version name port status _ data _; do
    [ -n "$version" ] || continue
    known[$(readlink -f "$data")]=yes
    config=/etc/postgresql/$version/$name
    echo "cluster $version $name $port $data"
    if [[ $status == *recovery* ]] && [ -e "$data/standby.signal" ]; then echo "standby $version $name"; fi
    if [ -e "$data.restoring" ]; then echo "restoring $version $name"; fi
    if [ -e "$data.upgrading" ]; then echo "upgrading $version $name"; fi
    if grep -qsE '^\s*(manual|disabled)' "$config/start.conf"; then echo "disabled $version $name"; fi
    if grep -qs '^# tuned' "$config/conf.d/zz-rolecall.conf"; then echo "tuned $version $name"; fi
    if [ -e "$config/conf.d/zz-rolecall-restart.conf" ]; then echo "restart-file $version $name"; fi
    if grep -qs '^listen_addresses' "$config/conf.d/zz-rolecall-restart.conf"; then echo "listens-by-role $version $name"; fi
    for setting in listen_addresses archive_command archive_library hba_file; do
      value=$("/usr/lib/postgresql/$version/bin/postgres" -C "$setting" --config-file="$config/postgresql.conf" 2>/dev/null)
      # An archive command may contain credentials.
      case $setting:$value in
      archive_*: | archive_command:*/etc/pgbackrest/rolecall-* | 'archive_command:(disabled)') ;;
      archive_*) echo "archives $version $name" ;;
      *) echo "$setting $version $name ${value// /}" ;;
      esac
    done
  done <<<"$clusters"
fi
if [ ${#known[@]} = 0 ] && pgrep -x postgres >/dev/null; then echo "foreign it is not one of Debian's clusters"; fi
exit 0
