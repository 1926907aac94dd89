# shellcheck shell=bash disable=SC2154 # common.sh defines the paths.
# Counts tables and rows by database. With a count for each table, every emptied queue would hold a backup.

# Counting a larger table would keep an ALTER, and the clients behind it, waiting for too long.
LARGE_TABLE_BYTES=$((256 << 20))

# usage: count_queries CONDITION    Prints a query for each table. Tables that meet the condition are estimated.
# Rows in memory or on another server are not part of a backup.
count_queries() {
  echo "SET max_statement_time = 0, sql_mode = '';"
  sql <<END
SET max_statement_time = 0, sql_mode = '';
SELECT CONCAT('SELECT x''', HEX(REGEXP_REPLACE(table_schema, '[[:space:]]', '%20')), ''', ', CASE
  WHEN engine IN ('MEMORY', 'FEDERATED', 'CONNECT', 'SPIDER', 'SPHINX', 'OQGRAPH', 'S3') THEN '0, 0;'
  WHEN $1 THEN CONCAT('0, ', COALESCE(table_rows, 0), ';')
  ELSE CONCAT('COUNT(*), 0 FROM \`', REPLACE(table_schema, '\`', '\`\`'), '\`.\`', REPLACE(table_name, '\`', '\`\`'), '\`;') END)
FROM information_schema.tables
WHERE table_type IN ('BASE TABLE', 'SYSTEM VERSIONED') AND table_schema NOT IN ('mysql', 'sys', 'performance_schema');
END
  echo "SELECT 'finished';"
}

sum_counts() {
  awk -F '\t' '
    NF == 1 { is_finished = 1 }
    NF == 3 {
      tables[$1]++
      rows[$1] += $2 + $3
      if ($3 > 0) estimated[$1] += $3
      total++
    }
    END {
      if (!is_finished) exit 1
      printf "tables %d\n", total
      for (name in tables) printf "%s/tables %d\n%s/rows %.0f\n", name, tables[name], name, rows[name]
      for (name in estimated) printf "%s/rows/estimated %.0f\n", name, estimated[name]
    }'
}

# An unreadable table is reported and omitted, so that it cannot prevent the backup of the others.
count_for_backup() {
  count_queries "engine = 'InnoDB' AND data_length > $LARGE_TABLE_BYTES" | { sql --force || true; } | sum_counts
}

count_restored() {
  count_queries FALSE | sql | sum_counts || die 'Could not read every restored table.'
}

# Prints how many rows clients have deleted since the server started, and how many statements may have removed any number.
removals() {
  sql <<'END'
SELECT CAST(SUM(IF(variable_name = 'HANDLER_DELETE', variable_value, 0)) AS UNSIGNED),
  CAST(SUM(IF(variable_name RLIKE '^COM_(TRUNCATE|DROP_DB|(DROP|ALTER|RENAME)_TABLE)$', variable_value, 0)) AS UNSIGNED)
FROM information_schema.global_status;
END
}

# usage: allowances MANIFEST    Prints NAME=NUMBER for each count: how much may be missing from a complete restore.
# Clients may have removed rows while the backup ran, and since the restored server started.
allowances() {
  local since cascading
  [ -e "$1" ] || return 0
  since=$(removals) || return
  # The server does not count the rows that a foreign key deletes.
  cascading=$(sql <<<"SELECT DISTINCT CONCAT('cascading ', REGEXP_REPLACE(constraint_schema, '[[:space:]]', '%20'), '/rows')
    FROM information_schema.referential_constraints WHERE delete_rule = 'CASCADE'") || return
  printf '%s\n' "note removals $since" "$cascading" | awk '
    $1 == "count" { saved[$2] = $3 }
    $1 == "cascading" { cascading[$2] = 1 }
    $1 == "note" && $2 == "estimated" { estimated[$3] = $4 }
    $1 == "note" && $2 == "removals" {
      deleted += $3
      statements += $4
    }
    END {
      for (name in saved) {
        allowed = name ~ /\/rows$/ ? deleted + estimated[name] : 0
        if (statements > 0 || (deleted > 0 && name in cascading)) allowed = saved[name]
        printf "%s=%.0f\n", name, allowed
      }
    }' "$1" -
}

# usage: shortfalls MANIFEST COUNTS    Prints NAME FOUND SAVED for each count that is below the backup's.
shortfalls() {
  awk '
    NR == FNR { found[$1] = $2 }
    NR > FNR && $1 == "count" {
      low = NF > 3 && $4 < $3 ? $4 : $3
      if (found[$2] < low) printf "%s %.0f %.0f\n", $2, found[$2], low
    }' - "$1" <<<"$2"
}

# usage: report_counts MANIFEST COUNTS
report_counts() {
  local caveat=''
  if [ ! -e "$1" ]; then
    caveat=', but the backup has no counts to compare them with'
  elif [ -n "$(note "$1" estimated)" ]; then
    caveat=', but the backup has only estimates for its large tables'
  elif [ -n "$(shortfalls "$1" "$2")" ]; then
    caveat=', but the backup counted more. Clients have removed data during the backup or since the restore'
  fi
  awk -v caveat="$caveat" '
    $1 == "tables" { tables = $2 }
    $1 ~ /\/rows$/ { rows += $2 }
    END { printf "restore verified: %.0f rows in %d tables%s\n", rows, tables, caveat }' <<<"$2"
}

# usage: compare_counts MANIFEST
compare_counts() {
  local counts allowed allowance options=()
  counts=$(count_restored)
  allowed=$(allowances "$1")
  while read -r allowance; do
    [ -z "$allowance" ] || options+=(--allow "$allowance")
  done <<<"$allowed"
  "$data_program" verify "$1" "${options[@]}" --counts <(echo "$counts") >/dev/null ||
    die 'Restore another backup. To keep this data or to start again, release the locks of this restore (controller locks).'
  report_counts "$1" "$counts"
}
