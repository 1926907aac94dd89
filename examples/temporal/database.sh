#!/bin/sh
# usage: database make|made TOOL VERSION VISIBILITY
# `make` creates Temporal's two databases and migrates their schemas to the given versions. `made` checks whether that
# has been done. The database owner's password is read from SQL_PASSWORD.
set -eu
task=$1 tool=$2 version=$3 visibility=$4
export PGPASSWORD="$SQL_PASSWORD"

query() { psql --host=127.0.0.1 --username=temporal --dbname="$1" --no-align --tuples-only --command="$2"; }
schema() {
  database=$1
  shift
  "$tool" --plugin postgres12 --endpoint 127.0.0.1 --port 5432 --user temporal --database "$database" "$@"
}
has_schema_version() { [ "$(query "$1" 'SELECT curr_version FROM schema_version' 2>/dev/null)" = "$2" ]; }

if [ "$task" = made ]; then
  has_schema_version temporal "$version" && has_schema_version temporal_visibility "$visibility"
  exit
fi

# Pass the password on standard input, so that it does not appear in the process list.
psql --quiet --set=ON_ERROR_STOP=1 <<SQL
SELECT 'CREATE ROLE temporal LOGIN' WHERE NOT EXISTS (SELECT FROM pg_roles WHERE rolname = 'temporal') \gexec
ALTER ROLE temporal PASSWORD '$SQL_PASSWORD';
SELECT format('CREATE DATABASE %I OWNER temporal', name) FROM (VALUES ('temporal'), ('temporal_visibility')) wanted (name)
WHERE NOT EXISTS (SELECT FROM pg_database WHERE datname = name) \gexec
SQL
for database in temporal temporal_visibility; do
  query "$database" 'SELECT 1 FROM schema_version' >/dev/null 2>&1 || schema "$database" setup-schema --version 0.0
done
schema temporal update-schema --schema-name postgresql/v12/temporal --version "$version"
schema temporal_visibility update-schema --schema-name postgresql/v12/visibility --version "$visibility"
