# shellcheck shell=bash disable=SC2154 # postgresql.sh sets the variables.
# Checks the configuration before and after the server reads it.

# An apply validates several files, and initdb takes most of that time, so this keeps a copy of its result. The copy is
# not synced, and therefore counts only until the next boot.
create_scratch_cluster() {
  local cache=/var/cache/rolecall-postgresql copy
  copy=$cache/$(stat -c %i-%Z "$bin/postgres")-$(</proc/sys/kernel/random/boot_id).tar
  if [ -f "$copy" ] && as_postgres tar -xp -C "$scratch" <"$copy"; then return; fi
  rm -rf "$scratch/data"
  as_postgres "$bin/initdb" --no-sync --auth=trust --locale=C "$scratch/data" >/dev/null
  { rm -rf "$cache" && mkdir -m 700 "$cache" && as_postgres tar -c -C "$scratch" data >"$copy.$$" && mv "$copy.$$" "$copy"; } ||
    rm -f "$copy.$$"
}

candidate_setting() {
  as_postgres "$bin/postgres" -C "$1" -D "$scratch/data" --config-file="$scratch/config/postgresql.conf" --data-directory="$scratch/data"
}

# The scratch server cannot try huge pages, because the real one may hold them.
check_huge_pages() {
  local page_kb pool needed available=0
  [ "$(candidate_setting huge_pages)" = on ] || return 0
  page_kb=$(awk '/^Hugepagesize:/ { print $2 }' /proc/meminfo)
  [ -n "$page_kb" ] || die "huge_pages is on, but this kernel has no huge pages. Set it to 'try'."
  if [ "$version" -ge 14 ] && [ "$(candidate_setting huge_page_size)" != 0 ]; then
    page_kb=$(candidate_setting huge_page_size)
  fi
  if [ "$version" -ge 15 ]; then
    needed=$(candidate_setting shared_memory_size_in_huge_pages)
  else
    needed=$(($(candidate_setting shared_buffers) * 8 / page_kb + 1))
  fi
  pool=/sys/kernel/mm/hugepages/hugepages-${page_kb}kB
  [ ! -d "$pool" ] || available=$(($(<"$pool/nr_hugepages") + $(<"$pool/nr_overcommit_hugepages")))
  [ "$available" -ge "$needed" ] ||
    die "huge_pages is on and needs at least $needed pages of $page_kb kB, but the host has $available. Reserve them with vm.nr_hugepages, or set it to 'try'."
}

# usage: validate hba|conf.d/NAME CANDIDATE
# Starts an empty server with this configuration. The real one would fail only after it has been stopped.
validate() {
  local options
  # A cluster that has never started has nothing to lose, and its first start reports the same errors.
  [ -e "$data/postmaster.opts" ] || return 0
  scratch=$(mktemp -d)
  trap 'rm -rf "$scratch"' EXIT
  chown postgres "$scratch"
  copy_config "$scratch/config"
  if [ "$1" = hba ]; then set -- pg_hba.conf "$2"; fi
  install -o postgres -m 600 "$2" "$scratch/config/$1"
  create_scratch_cluster
  # Relative paths of TLS files start in the data directory.
  as_postgres find "$data/" -maxdepth 1 -regex '.*\.\(crt\|key\|pem\|crl\)' -exec ln -s -t "$scratch/data" {} + 2>/dev/null || true
  options="--config-file=$scratch/config/postgresql.conf --data-directory=$scratch/data -k $scratch --listen-addresses=
    --external-pid-file=$scratch/pid --shared-buffers=16MB --huge-pages=off --archive-command=false --logging-collector=off
    --log-destination=stderr"
  if [ "$1" = pg_hba.conf ]; then options+=" --hba-file=$scratch/config/pg_hba.conf"; fi
  if [ "$version" -ge 15 ]; then options+=' --archive-library='; else options+=' --stats-temp-directory=pg_stat_tmp'; fi
  as_postgres "$bin/pg_ctl" -s -D "$scratch/data" -l "$scratch/log" -o "${options//$'\n'/ }" start || die "$(cat "$scratch/log")"
  as_postgres "$bin/pg_ctl" -s -D "$scratch/data" -m immediate stop
  if [ "$1" = conf.d/zz-rolecall-restart.conf ]; then check_huge_pages; fi
}

verify_settings() {
  local problems
  problems=$(sql "SELECT name || ' is not in effect: ' || coalesce(error, 'ALTER SYSTEM or a later line overrides it')
    FROM pg_file_settings WHERE sourcefile ~ '/zz-rolecall' AND NOT applied;
    SELECT '$config/postgresql.conf does not include conf.d' WHERE $1 > 0
      AND NOT EXISTS (SELECT FROM pg_file_settings WHERE sourcefile ~ '/zz-rolecall');")
  [ -z "$problems" ] || die "$problems"
}

# The server starts as long as it can listen on one of its addresses.
verify_addresses() {
  local addresses address sockets
  addresses=$(sql "SELECT address FROM pg_settings, regexp_split_to_table(setting, '[ ,]+') address
    WHERE name = 'listen_addresses' AND sourcefile ~ '/zz-rolecall' AND setting !~ '[*]|\m0.0.0.0' AND address ~ '^[0-9.]+\$'")
  for address in $addresses; do
    sockets=$(ss -Hltn src "$address:$port")
    [ -n "$sockets" ] ||
      die "PostgreSQL does not listen on $address. Correct listen_addresses, or give the host that address and restart $unit."
  done
}

# The first matching rule wins, so the role's rules have no effect behind a hand-made `reject` that covers them.
verify_rules() {
  local file lines problems
  file=$(sql 'SHOW hba_file')
  lines=$(sed -n "/^# BEGIN rolecall $use\$/,/^# END rolecall $use\$/=" "$file" | paste -sd ,)
  [ -n "$lines" ] || return 0
  problems=$(sql "WITH rule AS (SELECT *, row_number() OVER () AS place FROM pg_hba_file_rules WHERE type = 'host')
    SELECT format('%s cannot connect to %s from %s, because line %s $BLOCKING_REASON.',
      own.user_name[1], own.database[1], own.address, first.line_number)
    FROM rule own, LATERAL (SELECT * FROM rule other WHERE other.place < own.place
      AND other.database && (own.database || 'all'::text) AND other.user_name && (own.user_name || 'all'::text)
      AND CASE WHEN other.netmask IS NULL OR own.netmask IS NULL THEN other.address = 'all'
        WHEN family(other.netmask::inet) <> family(own.netmask::inet) THEN false
        ELSE other.netmask::inet <= own.netmask::inet
          AND own.address::inet & other.netmask::inet = other.address::inet & other.netmask::inet END
      ORDER BY other.place LIMIT 1) first
    WHERE own.line_number IN ($lines) AND own.auth_method <> 'reject'
      AND first.auth_method IN ($BLOCKING_METHODS) AND first.line_number NOT IN ($lines)")
  [ -z "$problems" ] || die "$problems In $file, move that line below the block of Rolecall, and run \"systemctl reload $unit\" on the host."
}

# usage: check_locales NAME…
check_locales() {
  local name
  for name; do
    [ -z "$(env LC_ALL="$name" locale 2>&1 >/dev/null)" ] ||
      die "This host lacks the locale $name. Generate it with locale('$name') in an earlier role, or install locales-all (on RHEL, its glibc-langpack). Then restart PostgreSQL if it is running."
  done
}
