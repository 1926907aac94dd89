#!/bin/bash
# usage: inspect DATA CLUSTER    Both are from the site, and DATA may be empty.
# Prints this host's PostgreSQL clusters, one fact per line. It does not connect to them.
set -u
apt-cache depends postgresql 2>/dev/null | sed -n 's/^ *Depends: <\?postgresql-\([0-9]*\)>\?$/default \1/p'
if [ -e /etc/postgresql-common/createcluster.conf ]; then echo createcluster; fi
if pgrep -x patroni >/dev/null; then echo 'foreign Patroni manages it'; fi

# usage: describe_data VERSION NAME DATA
describe_data() {
  local relation
  if [ -e "$3.restoring" ]; then echo "restoring $1 $2"; fi
  if [ -e "$3.upgrading" ]; then echo "upgrading $1 $2"; fi
  # The files of users' tables are numbered from 16384.
  relation=$(find -L "$3/base" "$3/pg_tblspc" -type f -regextype egrep \
    -regex '.*/(163[89][0-9]|16[4-9][0-9]{2}|1[7-9][0-9]{3}|[2-9][0-9]{4}|[0-9]{6,})' -print -quit 2>/dev/null) || return
  [ -n "$relation" ] || echo "empty $1 $2"
}

declare -A known=()
if command -v pg_lsclusters >/dev/null; then
  if ! clusters=$(pg_lsclusters --no-header); then
    echo "unreadable $(pg_lsclusters 2>&1 >/dev/null | paste -sd ' ')"
    exit 0
  fi
  while read -r version name port status _ data _; do
    [ -n "$version" ] || continue
    known[$(readlink -m "$data")]=yes
    config=/etc/postgresql/$version/$name
    echo "cluster $version $name $port $data"
    if [[ $status == *recovery* ]] && [ -e "$data/standby.signal" ]; then echo "standby $version $name"; fi
    describe_data "$version" "$name" "$data"
    if [ -e "$config/conf.d/zz-rolecall.conf" ]; then echo "managed $version $name"; fi
    if grep -qsE '^\s*(manual|disabled)' "$config/start.conf"; then echo "disabled $version $name"; fi
    if grep -qs '^# tuned' "$config/conf.d/zz-rolecall.conf"; then echo "tuned $version $name"; fi
    if [ -e "$config/conf.d/zz-rolecall-restart.conf" ]; then echo "restart-file $version $name"; fi
    if grep -qs '^listen_addresses' "$config/conf.d/zz-rolecall-restart.conf"; then echo "listens-by-role $version $name"; fi
    if grep -qs '^port' "$config/conf.d/zz-rolecall-restart.conf"; then echo "port-by-role $version $name"; fi
    if grep -qs '^port ' "$data/postgresql.auto.conf"; then echo "port-altered $version $name"; fi
    for setting in listen_addresses archive_command archive_library hba_file; do
      value=$("/usr/lib/postgresql/$version/bin/postgres" -C "$setting" --config-file="$config/postgresql.conf" 2>/dev/null)
      # An archive command may contain credentials.
      case $setting:$value in
        archive_*: | archive_command:*/etc/pgbackrest/rolecall-* | 'archive_command:(disabled)') ;;
        archive_command:/usr/local/lib/rolecall/pgbackrest-*' push %p') ;;
        archive_*) echo "archives $version $name" ;;
        *) echo "$setting $version $name ${value// /}" ;;
      esac
    done
  done <<<"$clusters"
fi
if [ ${#known[@]} = 0 ] && pgrep -x postgres >/dev/null; then echo "foreign it is not one of Debian's clusters"; fi

if [ -n "$1" ] && find "$1/" -mindepth 1 -maxdepth 1 ! -name lost+found 2>/dev/null | grep -q .; then echo occupied; fi

# A reinstalled system has lost /etc/postgresql, but may still have the data disk.
for data in ${1:-/var/lib/postgresql/[0-9]*/$2}; do
  [[ -s $data/global/pg_control && -z ${known[$(readlink -m "$data")]:-} ]] || continue
  version=$(cat "$data/PG_VERSION") || exit 1
  [ ! -e "/etc/postgresql/$version/$2/postgresql.conf" ] || continue
  echo "unconfigured $version $2 $data"
  if [ -e "$data/standby.signal" ]; then echo "standby $version $2"; fi
  describe_data "$version" "$2" "$data"
done
exit 0
