# shellcheck shell=bash disable=SC2034,SC2154 # It shares variables with postgresql.sh.
# The parts of postgresql.sh that are specific to Debian and Ubuntu.

BLOCKING_METHODS="'reject'"
BLOCKING_REASON='rejects it first'

set_layout() {
  bin=/usr/lib/postgresql/$version/bin
  config=/etc/postgresql/$version/$cluster
  unit=postgresql@$version-$cluster
}

# usage: copy_config DESTINATION
copy_config() { cp -aL "$config" "$1"; }

create() {
  pg_createcluster --locale C.UTF-8 --port "$port" --datadir "$data" "$version" "$cluster" -- --data-checksums
  systemctl daemon-reload
}
