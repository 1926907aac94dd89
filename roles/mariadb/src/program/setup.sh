# shellcheck shell=bash disable=SC2154 # common.sh defines the paths.
# Prepares the server for its start.

# The server parses its own and its plugins' options before it prints its help.
validate() {
  local output
  scratch=$(mktemp -d)
  trap 'rm -rf "$scratch"' EXIT
  chown mysql "$scratch" 2>/dev/null || true
  output=$(mariadbd --defaults-file="$1" --datadir="$scratch" --skip-log-bin --log-warnings=2 --help --verbose 2>&1 >/dev/null) || die "$output"
  ! grep -iE "\[ERROR\].*(unknown (variable|option)|value|suffix)|\[Warning\].* option '.*(adjusted|wasn't recognized)" <<<"$output" >&2
}

verify_settings() {
  last_values() { my_print_defaults "$@" --mysqld | awk -F = '{ name = $1; gsub("-", "_", name); last[name] = substr($0, length($1) + 2) }
    END { for (name in last) print substr(name, 3) "=" last[name] }' | sort; }
  local overridden
  overridden=$(comm -23 <(last_values --defaults-file="$own") <(last_values) | cut -d = -f 1 | xargs)
  [ -z "$overridden" ] || die "Not in effect, because /etc/mysql/my.cnf skips $own or a later file overrides it: $overridden"
}

create() {
  install -d -o mysql -g mysql "$data"
  mariadb-install-db --user=mysql --datadir="$data" --skip-test-db --skip-log-bin
}

# After a reinstallation of the system, mysql may have another uid than the files on the old data disk.
is_owned() {
  [ "$(stat -c %U "$data/mysql")" = mysql ] ||
    [ "$(systemctl show -P User mariadb)" != mysql ] ||
    systemctl is-active -q mariadb
}

take_ownership() {
  local previous path
  previous=$(stat -c %u "$data/mysql")
  # Files of root in the other directories, which may be shared, are not the server's.
  if [ "$previous" -ne 0 ]; then
    while read -r path; do
      [[ $path -ef $data || $path -ef $data/mysql || ! -d $path ]] || chown -R --from="$previous" "mysql:$(id -g mysql)" "$path/"
    done < <(data_paths)
  fi
  # The system tables come last, so that an interrupted change is repeated.
  find "$data" -path "$data/mysql" -prune -o -uid "$previous" -exec "$(command -v gnuchown || echo chown)" -h "mysql:$(id -g mysql)" {} +
  chown -R "mysql:$(id -g mysql)" "$data/mysql"
}
