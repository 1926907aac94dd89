#!/bin/sh
# usage: check-login available|idle ACCOUNT CONNECTION
set -eu
check=$1 account=$2 connection=$3
sql() {
  echo "$1" | setpriv --reuid=postgres --regid=postgres --init-groups \
    psql --no-psqlrc --no-password -qAt --set=ON_ERROR_STOP=1 --set="account=$account" "dbname=postgres $connection"
}
sessions() {
  sql "SELECT string_agg(DISTINCT coalesce(host(client_addr), 'localhost'), ', ') FROM pg_stat_activity
    WHERE usename = :'account' AND client_port IS NOT NULL AND pid <> pg_backend_pid()"
}

if [ "$check" = available ]; then
  found=$(sql "SELECT rolname FROM pg_roles WHERE rolname = :'account'")
  [ -z "$found" ]
  exit
fi

# A session can outlive its client for a moment.
for _ in 1 2 3 4 5; do
  found=$(sessions)
  [ -n "$found" ] || exit 0
  sleep 1
done
echo "$account has sessions from $found" >&2
exit 1
