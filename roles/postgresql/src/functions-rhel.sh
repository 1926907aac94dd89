# shellcheck shell=bash disable=SC2034,SC2154 # It shares variables with postgresql.sh.
# The parts of postgresql.sh that are specific to the RHEL family.

# A cluster from postgresql-setup has `ident` for every connection from localhost.
BLOCKING_METHODS="'reject', 'ident'"
BLOCKING_REASON='rejects it first, or asks an ident server'

set_layout() {
  bin=/usr/bin
  config=$data
  unit=postgresql
}

# usage: copy_config DESTINATION
# The configuration is inside the data directory, which may be huge.
copy_config() {
  as_postgres mkdir "$1"
  as_postgres find "$config/" -mindepth 1 -maxdepth 1 \( -type f -size -2048k -o -type l -xtype f -o -name '*.d' \) -exec cp -rL -t "$1" {} +
}

# initdb refuses a directory that is not empty. RHEL's default for TCP is ident, which would hide the role's rules.
create() {
  "$bin/postgres" --version | grep -qF ") $version." || die "Expected PostgreSQL $version, but found $("$bin/postgres" --version)."
  as_postgres "$bin/initdb" --locale=C.UTF-8 --data-checksums --auth-local=peer --auth-host=scram-sha-256 "$data"
  echo "port = $port" | as_postgres tee -a "$data/postgresql.conf"
}
