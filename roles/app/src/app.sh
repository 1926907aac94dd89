#!/bin/bash
# usage: app prune|pruned ROOT KEEP RELEASE   deletes the oldest releases, but never RELEASE or the current one
#        app build MARKER COMMAND…            runs COMMAND, and creates MARKER if it succeeds
#        app listens|release USE PORT|none    checks that systemd holds the desired socket, or stops the server
set -eu -o pipefail

# Releases that have never started go first, then the least recently started.
surplus() {
  local current name protected=2
  current=$(readlink "$1/current" || true)
  if [ "${current##*/}" = "$3" ]; then protected=1; fi
  find "$1/releases" -mindepth 1 -maxdepth 1 -type d ! -name '.*' ! -name "$3" ! -path "${current:-/}" -printf '%f\n' |
    while read -r name; do
      echo "$(stat -c %.9Y "$1/releases/.started-$name" 2>/dev/null || echo 0) $name"
    done | LC_ALL=C sort -rn | tail -n "+$(($2 - protected + 1))" | cut -d ' ' -f 2-
}

prune() {
  local name
  rm -rf --one-file-system "$1"/releases/.pruned-*
  surplus "$@" | while read -r name; do
    # A half-deleted release must not be mistaken for a whole one.
    mv -T "$1/releases/$name" "$1/releases/.pruned-$name"
    rm -f "$1/releases/.started-$name"
  done
  rm -rf --one-file-system "$1"/releases/.pruned-*
}

task=$1
shift
case $task in
pruned) [ -z "$(surplus "$@")$(compgen -G "$1/releases/.pruned-*")" ] ;;
prune) prune "$@" ;;
build)
  "${@:2}"
  sync --file-system .
  touch "$1"
  ;;
listens)
  # systemd reports the unit file, which may be newer than the socket.
  if systemctl is-active --quiet "$1.socket"; then
    [ "$2" != none ] && [ "$(cat "/run/$1.socket-port" 2>/dev/null)" = "$2" ]
  else
    [ "$2" = none ] || ! systemctl is-active --quiet "$1.service"
  fi
  ;;
release)
  if systemctl is-active --quiet "$1.socket"; then systemctl stop "$1.socket"; fi
  systemctl stop "$1.service"
  ;;
*) exit 64 ;;
esac
