#!/bin/sh
# usage: data TASK GUARD DIRECTORY SERVICE…
#   any      exits with 0 if a service has data, and with 1 if none has
#   list     prints the services that have data
#   paths    prints the directories that the start guard watches
# A service has data if its directory in DIRECTORY is not empty. Exits with 125 if that is unknown.
task=$1
guard=$2
parent=$3
shift 3

has_data() {
  [ -d "$1" ] || return 1
  entry=$(find "$1/" -mindepth 1 -maxdepth 1 ! -name lost+found ! -name '.rolecall-*' -print -quit) || exit 125
  [ -n "$entry" ]
}

is_recorded() {
  grep -qsxF "$1" "/var/lib/rolecall-guard/${guard#*/rolecall-guard-}"
}

case "$task" in
  any)
    for service in "$@"; do
      ! has_data "$parent/$service" || exit 0
    done
    exit 1
    ;;
  list)
    # If the start guard misses data, it may be on a disk that is not mounted.
    [ ! -x "$guard" ] || "$guard" check || exit 125
    for service in "$@"; do
      ! has_data "$parent/$service" || echo "$service"
    done
    ;;
  paths)
    echo "$parent"
    # A new directory gets no stamp yet, because some programs only initialize an empty one.
    for service in "$@"; do
      if is_recorded "$parent/$service" || has_data "$parent/$service"; then
        echo "$parent/$service"
      fi
    done
    ;;
esac
