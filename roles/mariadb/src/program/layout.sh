# shellcheck shell=bash disable=SC2154 # common.sh defines the paths.
# Finds the places where the server keeps data. It does not connect to the server.

ENGINE_DIRECTORIES=(innodb_data_home_dir innodb_log_group_home_dir innodb_undo_directory aria_log_dir_path)

# The start guard must check the directory that the server is about to use, even if it has moved since the last apply.
configured_data() {
  local path
  path=$(option datadir) || return
  realpath -ms -- "${path:-$(default_data)}"
}

has_data() {
  local root
  root=$(configured_data) || exit 125
  [[ -d $root/mysql && ! -e $(readlink -m "$root").restoring ]]
}

# usage: absolute BASE PATH
absolute() {
  case $2 in
    /*) realpath -ms -- "$2" ;;
    *) realpath -ms -- "$1/$2" ;;
  esac
}

# usage: linked_entries DIRECTORY    Prints the names of its entries that are symbolic links or mount points.
linked_entries() {
  local real target
  [ -d "$1" ] || return 0
  real=$(readlink -m "$1")
  find "$real" -ignore_readdir_race -mindepth 1 -maxdepth 1 -type l -printf '%f\n'
  while read -r target; do
    [ "${target%/*}" != "$real" ] || echo "${target##*/}"
  done < <(findmnt --list --noheadings --output TARGET | sort -u)
}

# usage: table_links DIRECTORY    Prints the relative paths of the links that tables with a DATA DIRECTORY have.
table_links() {
  [ -d "$1" ] || return 0
  find -L "$1" -ignore_readdir_race -mindepth 2 -maxdepth 2 \( -name '*.isl' -o -name '*.M[YA][DI]' -xtype l \) -printf '%P\n'
}

# usage: table_directories DIRECTORY    Prints each table's DATA DIRECTORY. Thousands of tables must not each start a program.
table_directories() {
  local name target links=()
  while read -r name; do
    if [[ $name == *.isl ]]; then
      read -r target <"$1/$name" || true
      echo "${target%/*/*}"
    else
      links+=("$1/$name")
    fi
  done < <(table_links "$1")
  [ ${#links[@]} -eq 0 ] || printf '%s\0' "${links[@]}" | xargs -0 realpath -m -- | sed 's|/[^/]*$||'
}

# These may be on a RAM disk, or on a disk that is blank after each boot.
temporary_directories() {
  local path
  {
    option tmpdir
    echo
    option innodb_tmpdir
    echo
  } | tr : '\n' | while read -r path; do
    [ -z "$path" ] || absolute "$1" "$path"
  done
}

other_paths() {
  local root=$1 name path temporary
  temporary=$(temporary_directories "$root")
  for name in "${ENGINE_DIRECTORIES[@]}"; do
    absolute "$root" "$(option "$name")"
  done
  absolute "$root" "$(dirname -- "$(option log_bin)")"
  linked_entries "$root" | while read -r name; do
    if [ -f "$root/$name" ]; then
      [[ $name != @(ibdata|ib_logfile|undo)* ]] || dirname -- "$(absolute "$root" "$(readlink -- "$root/$name")")"
    elif [ -e "$root/$name/db.opt" ] || ! grep -qxF "$root/$name" <<<"$temporary"; then
      echo "$root/$name"
    fi
  done
  table_directories "$root"
  # Once its volume is missing, only the guard's record distinguishes a mount point from an ordinary database.
  while read -r path; do
    [[ ${path%/*} != "$root" || ! -d $path ]] || echo "$path"
  done < <(cat /var/lib/rolecall-guard/mariadb 2>/dev/null)
}

# The system tables get a stamp of their own: `rm -r DATA/*` spares the first, and the package then creates an empty server.
data_paths() {
  local root
  root=$(configured_data)
  {
    printf '%s\n' "$root" "$root/mysql"
    other_paths "$root"
  } | awk '/^\// && !seen[$0]++'
}

# Prints the files and databases, as a backup names them, that lie outside the data directory's own file system tree.
outside_entries() {
  linked_entries "$data"
  table_links "$data" | sed 's/\.isl$/.ibd/'
}
