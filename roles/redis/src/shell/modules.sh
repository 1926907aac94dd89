#!/bin/sh
# Functions of data.sh that give a new member the modules and databases that the cluster's data needs.
# They take the number of databases, and then the value of each loadmodule line.
# shellcheck disable=SC2015,SC2154

# Reads values of loadmodule lines, and prints their paths.
module_paths() { awk 'NF { print $1 }' | tr -d "\"'\\r"; }
own_modules() { sed -n 's/^[[:blank:]]*loadmodule[[:blank:]]//Ip' "$conf" 2>/dev/null | module_paths; }
# Compares file names, because the server does not start if it loads a module twice, even from different directories.
missing_modules() {
  for module in "$@"; do
    own_modules | sed 's|.*/||' | grep -qxF "$(printf '%s\n' "$module" | module_paths | sed 's|.*/||')" || printf '%s\n' "$module"
  done
}
has_databases() { databases=$(configured databases) && [ "${databases:-16}" -ge "$1" ]; }
# The role replaces a file that is exactly as the package shipped it, which would drop the package's modules.
keeps_own_modules() { [ -z "$(own_modules)" ] || ! is_shipped "$engine-server" "$conf"; }

has_modules() { has_databases "$1" && shift && [ -z "$(missing_modules "$@")" ] && keeps_own_modules; }

# Debian's unit lets the server run code only from /usr/lib.
allow_modules() {
  outside=$(printf '%s\n' "$1" | module_paths | grep -v '^\(/usr\)\?/lib/') || return 0
  drop_in=/etc/systemd/system/$engine-server.service.d
  mkdir -p "$drop_in" && {
    echo '[Service]'
    printf '%s\n' "$outside" | sed 's/^/ExecPaths=-/'
  } >"$drop_in/modules.conf" && systemctl daemon-reload
}
# Takes the initial content of a missing configuration file first.
add_modules() {
  seed=$1 count=$2
  shift 2
  missing=$(missing_modules "$@")
  for path in $(printf '%s\n' "$missing" | module_paths); do
    [ -f "$path" ] || die "the module $path is missing on this host: install it, then apply again"
  done
  allow_modules "$missing" || die "could not allow the modules in $engine-server.service"
  [ -e "$conf" ] || printf '%s' "$seed" | install -o "$engine" -g "$engine" -m 640 /dev/stdin "$conf" || die "could not write $conf"
  has_databases "$count" || set_configured databases databases "$count" || die "could not write $conf"
  [ -z "$missing" ] || {
    echo
    printf '%s\n' "$missing" | sed 's/^/loadmodule /'
  } >>"$conf" || die "could not write $conf"
  keeps_own_modules || printf '\n# Rolecall keeps this file, because it loads modules.\n' >>"$conf" || die "could not write $conf"
  sync "$conf"
}
