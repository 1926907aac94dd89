#!/bin/bash
# shellcheck disable=SC2154 # scripts.ts puts the settings, location.sh, manifest.sh and retention.sh in front.
set -u -o pipefail
# The sync of uutils flushes every disk and ignores write errors.
if command -v gnusync >/dev/null; then sync() { gnusync "$@"; }; fi
shopt -s nullglob

usage() {
  cat >&2 <<END
usage: $0 TASK
  describe                          print the identity, position and counts of $name
  capture MANIFEST COMMAND...       run a backup command, and record what the backup holds
  verify MANIFEST [--allow NAME=N]... [--point-in-time] [--counts FILE]
                                    compare restored data with its backup
  rotate DIRECTORY KEEP PATTERN [-- COMMAND...]
                                    delete old backups, after running the command with the name of each
  expired DIRECTORY KEEP BACKUP...  print the backups that may be deleted; list the oldest first
  release DIRECTORY BACKUP          let retention delete a backup that it has held
END
  exit 2
}

# usage: warn CODE MESSAGE [HINT]
warn() {
  echo "warning: $name: $2${3:+ [hint: $3]} [code: $1]" >&2
}

# The service's account may own the directory, so never write through an existing name.
write_file() {
  rm -f -- "$1.$$" &&
    printf '%s\n' "$2" | dd of="$1.$$" conv=excl,fsync status=none &&
    mv -fT -- "$1.$$" "$1" &&
    sync -- "$(dirname -- "$1")" &&
    return
  rm -f -- "$1.$$"
  die "$name: could not write $1. Check whether the disk is full or read-only."
}

case ${1:-} in
  describe) [ $# -eq 1 ] || usage ;;
  verify) [ $# -ge 2 ] || usage ;;
  capture | expired) [ $# -ge 3 ] || usage ;;
  release) [ $# -eq 3 ] || usage ;;
  rotate) [[ $# -eq 4 || ($# -gt 5 && $5 == --) ]] || usage ;;
  *) usage ;;
esac
"$@"
