# shellcheck shell=bash disable=SC2154 # common.sh defines the paths.
# Finds the places where the server keeps data. It does not connect to the server.

ENGINE_DIRECTORIES=(innodb_data_home_dir innodb_log_group_home_dir innodb_undo_directory aria_log_dir_path)

# The start guard must check the directory that the server is about to use, even if it has moved since the last apply.
configured_data() {
  local path
  path=$(option datadir) || return
  realpath -ms -- "${path:-/var/lib/mysql}"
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

other_paths() {
  local root=$1 name path
  for name in "${ENGINE_DIRECTORIES[@]}"; do
    absolute "$root" "$(option "$name")"
  done
  absolute "$root" "$(dirname -- "$(option log_bin)")"
  linked_entries "$root" | while read -r name; do
    if [ -f "$root/$name" ]; then
      [[ $name != @(ibdata|ib_logfile|undo)* ]] || dirname -- "$(absolute "$root" "$(readlink -- "$root/$name")")"
    else
      echo "$root/$name"
    fi
  done
  table_links "$root" | while read -r name; do
    case $name in
      *.isl) dirname -- "$(dirname -- "$(head -n 1 "$root/$name")")" ;;
      *) dirname -- "$(absolute "$root/${name%/*}" "$(readlink -- "$root/$name")")" ;;
    esac
  done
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
