#!/bin/sh
# Opens a new connection to each server for every request, and logs the result. Finishes its round before it stops.
running=true
trap 'running=false' TERM
request() {
  name=$1
  shift
  if output=$("$@" 2>&1); then echo "ok $name"; else echo "FAILED $name: $output"; fi >>/var/log/requests
}
while $running; do
  request redis redis-cli -e -h "$REDIS_HOST" incr requests
  request redis-user redis-cli -e -h "$REDIS_HOST" --user shop --pass "$REDIS_USER_PASSWORD" incr requests
  request postgresql psql -w shop -c "CREATE TABLE IF NOT EXISTS \"$PGUSER-$(hostname)\" (); SELECT 1 / (current_user = 'shop')::int"
  request mariadb mariadb -h "$MYSQL_HOST" -u "$MYSQL_USER" shop -e 'SELECT 1'
  sleep 0.2
done
