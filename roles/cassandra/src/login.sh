#!/bin/sh
# The variables come from node.conf.
# shellcheck disable=SC1091,SC2154
# usage: cassandra-login TASK
# Manages the superuser. `login` holds the site's credentials, and `login.accepted` the last ones that the cluster
# accepted. cassandra-cql falls back to those until the password has been changed. Every task is idempotent.
#   create         in a new cluster: creates the superuser, and succeeds once it can log in
#   is-superuser   checks that the site's credentials belong to a superuser
#   remember       records the site's credentials as accepted
#   change         gives the cluster the site's credentials
set -eu
# The sync of uutils flushes every disk and ignores write errors.
if command -v gnusync >/dev/null; then sync() { gnusync "$@"; }; fi
. /etc/cassandra/node.conf
login=/etc/cassandra/login accepted=/etc/cassandra/login.accepted first_start=/etc/cassandra/first-start

cql() { /usr/local/lib/rolecall/cassandra-cql "$@"; }
user_of() { sed -n 's/^user //p' "$1"; }
# Prints a statement that starts with $1. Passwords never appear in a command line.
statement() {
  quoted=$(sed -n "s/^password //p" "$login" | sed "s/'/''/g")
  printf '%s\n' "$1 '$(user_of "$login")' WITH SUPERUSER = true AND LOGIN = true AND PASSWORD = '$quoted'"
}
# A role may not set its own SUPERUSER flag.
own_password() { statement 'ALTER ROLE' | sed 's/SUPERUSER = true AND LOGIN = true AND //'; }
can_log_in() { echo 'SELECT key FROM system.local' | cql --consistency ONE --login "$login" "$@" >/dev/null; }

create() {
  can_log_in --host 127.0.0.1 && return 0
  printf 'user cassandra\npassword cassandra\n' >"$first_start.login"
  if [ "$(user_of "$login")" = cassandra ]; then own_password; else statement 'CREATE ROLE IF NOT EXISTS'; fi |
    cql --host 127.0.0.1 --login "$first_start.login"
  return 1
}

is_superuser() {
  can_log_in || return 1
  [ "$passwords" = yes ] || return 0
  echo "LIST ROLES OF '$(user_of "$login")'" | cql --login "$login" | cut -f 2 | grep -qx true
}

remember() {
  cp -p "$login" "$accepted.part"
  sync "$accepted.part"
  mv -f "$accepted.part" "$accepted"
}

change() {
  if [ ! -s "$accepted" ]; then
    # A reinstalled system has no earlier credentials.
    can_log_in || die "Cannot log in on $name with the site's password. Put the cluster's password into the secret and apply."
  elif [ "$(user_of "$login")" = "$(user_of "$accepted")" ]; then
    can_log_in 2>/dev/null || set_password
  else
    # An existing role may belong to an application, so it is never altered.
    is_superuser 2>/dev/null || statement 'CREATE ROLE' | cql --login "$accepted" ||
      die "Cannot create the superuser $(user_of "$login"). If that role exists, it must be a superuser with the site's password."
    await_login
    echo "The previous superuser $(user_of "$accepted") still exists. Remove it with DROP ROLE once no client uses it."
  fi
  remember
}
set_password() {
  own_password | cql --login "$accepted" ||
    die "Cannot change the password on $name with the previous one. If it was changed by hand, put that password into the secret and apply."
  await_login
}
# Members cache credentials for credentials_validity, 2 s by default.
await_login() {
  end=$(($(date +%s) + ${wait_seconds:-300}))
  until can_log_in 2>/dev/null; do
    [ "$(date +%s)" -lt "$end" ] || die "The password was changed, but $name does not accept it yet. Apply again after credentials_validity has passed."
    sleep 1
  done
}

case "${1:-}" in
  create) create ;;
  is-superuser) is_superuser ;;
  remember) remember ;;
  change) change ;;
  *) die "usage: cassandra-login TASK, see $0" ;;
esac
