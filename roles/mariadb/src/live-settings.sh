#!/bin/sh
# usage: live-settings OPTION-FILE QUERY    QUERY selects each option's name, variable, value, and value as a number.
# Prints the declared value for each option that is in effect, however the server spells it, and otherwise the server's.
set -eu
export HOME=/root
sql() { mariadb --batch --raw --skip-table --skip-force --skip-column-names --default-character-set=utf8mb4; }

# The variable of a log stays on even if the server could not create its file. This script cannot see the server's /tmp.
list_missing_logs() {
  sql <<'SQL' |
SELECT LOWER(REPLACE(variable_name, '_FILE', '')), variable_value FROM information_schema.global_variables
WHERE variable_name IN ('SLOW_QUERY_LOG_FILE', 'GENERAL_LOG_FILE') AND @@log_output LIKE '%FILE%'
  AND variable_value REGEXP '^/(?!(var/)?tmp/)';
SQL
    while read -r name path; do
      [ -e "$path" ] || printf '%s,' "$name"
    done
}

missing_logs=$(list_missing_logs)
written=$(stat -c %Y "$1")
sql <<SQL
SET sql_mode = '';
-- Both times are rounded to seconds.
SET @has_read_file = (SELECT UNIX_TIMESTAMP() - variable_value + 1 >= $written
  FROM information_schema.global_status WHERE variable_name = 'UPTIME');
WITH declared (name, variable, wanted, amount) AS ($2)
SELECT name,
  IF(CASE
    -- The server starts even if it cannot load a plugin.
    WHEN variable IN ('plugin_load', 'plugin_load_add') AND wanted <> '' THEN @has_read_file AND EXISTS (
      SELECT 1 FROM information_schema.plugins WHERE LOCATE(REPLACE(plugin_library, '.so', ''), BINARY wanted))
    -- Some options have no variable. The server rejects unknown ones, unless they are loose.
    WHEN variable_name IS NULL THEN @has_read_file AND name NOT LIKE 'loose%'
    WHEN amount = 1 AND FIND_IN_SET(variable, '$missing_logs') THEN FALSE
    WHEN BINARY UPPER(global_value) = BINARY UPPER(wanted) THEN TRUE
    WHEN variable_type = 'BOOLEAN' THEN (global_value = 'OFF') = (amount <=> 0)
    WHEN variable_type = 'DOUBLE' THEN global_value + 0 = amount
    WHEN variable_type LIKE '%INT%' AND ABS(global_value - amount) < GREATEST(numeric_block_size + 0, 1) THEN TRUE
    WHEN global_value_origin IN ('SQL', 'COMMAND-LINE') OR NOT @has_read_file THEN FALSE
    -- At startup, the server rounds sizes up, and lowers limits that the host cannot meet.
    WHEN variable_type LIKE '%INT%' THEN global_value + 0 >= amount
    ELSE TRUE
  END, BINARY wanted, BINARY IF(FIND_IN_SET(variable, '$missing_logs'), 'failing', COALESCE(global_value, 'unset'))),
  CASE
    WHEN global_value_origin = 'SQL' THEN 'a restart of mariadb, because SET GLOBAL has changed it'
    WHEN global_value_origin = 'COMMAND-LINE' THEN 'the removal of that option from the command line in mariadb.service'
    WHEN @has_read_file THEN 'a value that the server can use, or a restart of mariadb once the cause in its journal is fixed'
    ELSE ''
  END
FROM declared LEFT JOIN information_schema.system_variables ON BINARY LOWER(variable_name) = BINARY variable;
SQL
