#!/bin/sh
# usage: check-login available|idle ACCOUNT
#        check-login declared ACCOUNT HOST...
set -eu
check=$1 account=$2
shift 2
export HOME=/root
sql() { mariadb --batch --raw --skip-table --skip-force --skip-column-names --execute="$1"; }
literal() { printf "x'%s'" "$(printf %s "$1" | od -An -v -tx1 | tr -d ' \n')"; }
user=$(literal "$account")
sessions() {
  sql "SELECT COALESCE(GROUP_CONCAT(DISTINCT REGEXP_REPLACE(HOST, ':[0-9]+$', '')), '')
    FROM information_schema.PROCESSLIST WHERE USER = $user AND ID <> CONNECTION_ID()"
}
# Earlier rotations and removed clients leave locked accounts behind.
refuse_unlocked() { # CONDITION
  found=$(sql "SELECT CONCAT(User, '@', Host) FROM mysql.user JOIN mysql.global_priv USING (User, Host)
    WHERE User = $user AND Priv NOT REGEXP '\"account_locked\": *true' AND $1")
  [ -n "$found" ] || exit 0
  echo "Found $found" >&2
  exit 1
}

case $check in
  available) refuse_unlocked TRUE ;;
  declared)
    declared=FALSE
    for host; do declared="$declared OR Host = $(literal "$host")"; done
    # Only native hashes are unsalted, so an account with another plugin may have the same password.
    refuse_unlocked "NOT ($declared) AND (BINARY plugin NOT IN ('mysql_native_password', 'unix_socket')
      OR authentication_string IN (SELECT authentication_string FROM mysql.user WHERE User = $user AND ($declared)))"
    ;;
esac

# A session can outlive its client for a moment.
for _ in 1 2 3 4 5; do
  found=$(sessions)
  [ -n "$found" ] || exit 0
  sleep 1
done
echo "$account has sessions from $found" >&2
exit 1
