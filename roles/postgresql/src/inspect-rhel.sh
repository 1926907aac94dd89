#!/bin/bash
# The counterpart of inspect.sh for the RHEL family, whose package has one cluster with its configuration inside.
set -u
foreign() { echo "foreign $1" && exit 0; }
data=/var/lib/pgsql/data
if pgrep -x patroni >/dev/null; then foreign 'Patroni manages it'; fi
if compgen -G '/usr/pgsql-*/bin/postgres' >/dev/null || compgen -G '/var/lib/pgsql/*/data/PG_VERSION' >/dev/null; then
  foreign "it is not from the distribution's package postgresql-server"
fi
if grep -rqsE '^[^#]*(PGDATA|PGPORT|ExecStart|EnvironmentFile)=' /etc/systemd/system/postgresql{,@*}.service{,.d}; then
  foreign 'its unit overrides the data directory, the port or the command'
fi
if [ ! -e $data/PG_VERSION ]; then
  if pgrep -x 'postgres|postmaster' >/dev/null; then foreign "its data is not in $data"; fi
  postgres --version 2>/dev/null | sed -n 's/^[^0-9]*\([0-9]*\).*/default \1/p'
  exit 0
fi

version=$(<$data/PG_VERSION)
postgres --version | grep -qF ") $version." || foreign "its data needs version $version, which is not installed"
setting() { postgres -C "$1" -D $data; }
port=$(setting port) || exit 1
[ "$(setting data_directory)" = $data ] || foreign "its data is not in $data"
echo "cluster $version main $port $data"
if [ -e $data/standby.signal ]; then echo "standby $version main"; fi
if grep -qs '^# tuned' $data/conf.d/zz-rolecall.conf; then echo "tuned $version main"; fi
if [ -e $data/conf.d/zz-rolecall-restart.conf ]; then echo "restart-file $version main"; fi
if grep -qs '^listen_addresses' $data/conf.d/zz-rolecall-restart.conf; then echo "listens-by-role $version main"; fi
if grep -qs '^port' $data/conf.d/zz-rolecall-restart.conf; then echo "port-by-role $version main"; fi
if grep -qs '^port ' $data/postgresql.auto.conf; then echo "port-altered $version main"; fi
for name in listen_addresses hba_file; do echo "$name $version main $(setting $name | tr -d ' ')"; done
