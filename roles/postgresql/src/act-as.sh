#!/bin/sh
# usage: act-as set|check LOGIN USER
# Sessions of LOGIN get the settings of USER and switch to that role, so USER owns whatever they create.
set -eu
action=$1 login=$2 target=$3
sql() { psql --no-psqlrc --no-password -qAt --set=ON_ERROR_STOP=1 --set="login=$login" --set="target=$target" postgres; }

if [ "$action" = check ]; then
  sql <<'SQL' | grep -qx t
SELECT pg_has_role(oid, :'target', 'MEMBER') AND 'role=' || :'target' = ANY (rolconfig) FROM pg_roles WHERE rolname = :'login';
SQL
  exit
fi

# The settings are copied in the catalog, because ALTER ROLE would quote a list such as search_path as one value.
sql <<'SQL'
BEGIN;
GRANT :"target" TO :"login";
INSERT INTO pg_db_role_setting (setdatabase, setrole, setconfig)
  SELECT setdatabase, quote_ident(:'login')::regrole, setconfig FROM pg_db_role_setting
  WHERE setrole = quote_ident(:'target')::regrole
  AND NOT EXISTS (SELECT FROM pg_db_role_setting WHERE setrole = quote_ident(:'login')::regrole);
ALTER ROLE :"login" SET role = :'target';
COMMIT;
SQL
