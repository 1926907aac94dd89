# shellcheck shell=bash disable=SC2154 # common.sh defines the paths.
# Counts tables and rows by database. With a count for each table, every emptied queue would hold a backup.

# Prints a query for each table. Rows in memory or on another server are not part of a backup.
count_queries() {
  echo "SET max_statement_time = 0, sql_mode = '';"
  sql <<'END'
SET max_statement_time = 0, sql_mode = '';
SELECT CONCAT('SELECT x''', HEX(REGEXP_REPLACE(table_schema, '[[:space:]]', '%20')), ''', ',
  IF(engine IN ('MEMORY', 'FEDERATED', 'CONNECT', 'SPIDER', 'SPHINX', 'OQGRAPH', 'S3'), '0;',
    CONCAT('COUNT(*) FROM `', REPLACE(table_schema, '`', '``'), '`.`', REPLACE(table_name, '`', '``'), '`;')))
FROM information_schema.tables
WHERE table_type IN ('BASE TABLE', 'SYSTEM VERSIONED') AND table_schema NOT IN ('mysql', 'sys', 'performance_schema');
END
  echo "SELECT 'finished';"
}

# usage: count --force|--skip-force
# With --force, an unreadable table is reported and omitted, so that it cannot prevent the backup of the others.
count() {
  count_queries | { sql "$@" || true; } | awk -F '\t' '
    NF == 1 { is_finished = 1 }
    NF == 2 {
      tables[$1]++
      rows[$1] += $2
      total++
    }
    END {
      if (!is_finished) exit 1
      printf "tables %d\n", total
      for (name in tables) printf "%s/tables %d\n%s/rows %.0f\n", name, tables[name], name, rows[name]
    }'
}

# usage: report_counts MANIFEST COUNTS
report_counts() {
  local caveat=''
  [ -e "$1" ] || caveat=', but the backup has no counts to compare them with'
  awk -v caveat="$caveat" '
    $1 == "tables" { tables = $2 }
    $1 ~ /\/rows$/ { rows += $2 }
    END { printf "restore verified: %.0f rows in %d tables%s\n", rows, tables, caveat }' <<<"$2"
}

# usage: compare_counts MANIFEST
# Clients may have deleted rows while the backup ran, and since the restored server started.
compare_counts() {
  local counts during since name allowances=()
  counts=$(count --skip-force) || fail 'Could not read every restored table.'
  during=$(note "$1" deleted-rows)
  [[ $during =~ ^[0-9]+$ ]] || during=0
  since=$(server_status Handler_delete)
  while read -r name _; do
    [[ $name != */rows ]] || allowances+=(--allow "$name=$((during + since))")
  done <<<"$counts"
  "$data_program" verify "$1" "${allowances[@]}" --counts <(echo "$counts") >/dev/null ||
    fail 'Restore another backup. To keep this data or to start again, release the locks of this restore (controller locks).'
  report_counts "$1" "$counts"
}
