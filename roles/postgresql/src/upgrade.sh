# shellcheck shell=bash disable=SC2154 # postgresql.sh sets the variables.
# Copies a cluster to a later major version.

# usage: check_upgradable OLD-CONFIG
check_upgradable() {
  local problems
  problems=$(sql "SELECT 'An upgrade would drop the replication slot ' || slot_name FROM pg_replication_slots;
    SELECT 'An upgrade would cut off the replica ' || coalesce(host(client_addr), application_name) FROM pg_stat_replication;
    SELECT 'An upgrade would stop the subscription ' || subname FROM pg_subscription;
    SELECT 'Move ' || setting || ' to $1/pg_hba.conf, set hba_file to that path, and restart the server first'
    FROM pg_settings WHERE name = 'hba_file' AND setting <> '$1/pg_hba.conf'")
  [ -z "$problems" ] || die "$problems"
}

check_preloaded_libraries() {
  local libraries library
  libraries=$(sql 'SHOW shared_preload_libraries')
  for library in ${libraries//[,\"]/ }; do
    library=${library#\$libdir/}
    [[ $library == /* || -e ${bin%/bin}/lib/${library%.so}.so ]] ||
      die "The server preloads $library, which PostgreSQL $version lacks. Install its package for that version. Or remove it from shared_preload_libraries, restart the server, and uninstall its present package."
  done
}

# usage: write_upgrade_settings FILE
# pg_upgrade starts the new server before conf.d is copied. Some extensions fail to load unless they are preloaded, and a
# large schema needs its locks.
write_upgrade_settings() {
  install -d -o postgres -g postgres "${config%/*}" "$config" "$config/conf.d" || return
  sql "SELECT format('%s = %L', name, setting) FROM pg_settings
    WHERE name IN ('shared_preload_libraries', 'max_locks_per_transaction')" | as_postgres tee "$1" >/dev/null
}

# usage: copy_own_files OLD-CONFIG
# pg_upgradecluster leaves these behind. Fails if the new server rejects them, or if they lead it to the old data.
copy_own_files() {
  local found
  cp -a "$1/conf.d" "$1/environment" "$config/" || return
  found=$(as_postgres "$bin/postgres" -C data_directory --config-file="$config/postgresql.conf") || return
  [ "$found" -ef "$data" ] || { echo "Move data_directory from $1/conf.d to postgresql.conf." >&2 && return 1; }
}

# usage: upgrade OLD-VERSION
# The marker has the old start.conf and port, and exists until the copy is complete. Neither server starts at boot until
# then, so the new one has had no clients, and a remainder can be dropped.
upgrade() {
  local old=/etc/postgresql/$1/$cluster marker=$data.upgrading settings=$config/conf.d/rolecall-upgrade.conf start first_port
  undo() {
    rm -f "$settings"
    if [ -e "$config" ]; then pg_dropcluster --stop "$version" "$cluster"; fi
    first_port=$(sed -n '1s/^# port //p' "$marker")
    pg_conftool "$1" "$cluster" set port "$first_port"
    sed 1d "$marker" >"$old/start.conf"
    rm -rf --one-file-system "$data" "$marker"
  }
  if [ -e "$marker" ]; then undo "$1"; fi
  [ -z "$(ls -A "$data" 2>/dev/null)" ] || die "$data is not empty. Move it away first."
  # pg_upgradecluster reads the encoding and the locale from the running server.
  systemctl start "postgresql@$1-$cluster"
  [ "${first_port:-$port}" = "$port" ] || die "The interrupted upgrade was undone, and the port is $first_port again. Repeat the upgrade."
  check_upgradable "$old"
  check_preloaded_libraries
  [ -d "${data%/*}" ] || install -d -o postgres -g postgres "${data%/*}"
  start=$(cat "$old/start.conf")
  printf '# port %s\n%s\n' "$port" "$start" >"$marker.new"
  sync "$marker.new"
  mv "$marker.new" "$marker"
  echo manual >"$old/start.conf"
  sync "${data%/*}" "$old/start.conf"
  if ! {
    write_upgrade_settings "$settings" &&
      pg_upgradecluster --method=upgrade --no-start -v "$version" "$1" "$cluster" "$data" &&
      rm "$settings" &&
      copy_own_files "$old"
  }; then
    undo "$1"
    systemctl start "postgresql@$1-$cluster"
    die "$(tail -qn 10 "/var/log/postgresql/pg_upgradecluster-$1-$version-$cluster".*/{,*/*/,*/*/*/}*.txt 2>/dev/null)
The upgrade failed, and PostgreSQL $1 is running again."
  fi
  sync -f "$data" "$config"
  guard reset
  rm "$marker"
  sync "${data%/*}"
  echo "$start" >"$config/start.conf"
  systemctl daemon-reload
}
