#!/bin/bash
# usage: app prune|pruned ROOT KEEP RELEASE   deletes the oldest releases, but never RELEASE or the current one
#        app held ROOT                        prints the releases that are never deleted, because they may hold data
#        app build MARKER COMMAND…            runs COMMAND, and creates MARKER if it succeeds
#        app listens|release USE PORT|none    checks that systemd holds the desired socket, or stops the server
set -eu -o pipefail

# usage: may_hold_data ROOT RELEASE    Succeeds if a file was written after the release's first start, or that is unknown.
may_hold_data() {
  local marker=$1/releases/.started-$2 started written
  [ -e "$marker" ] || return 1
  started=$(stat -c %.9W "$marker")
  # Without birth times, only the last start is known.
  [[ $started == [1-9]* ]] || started=$(stat -c %.9Y "$marker")
  # A rollback may have deleted the release, and a later apply unpacked it again.
  started=$({
    echo "$started"
    find "$1/releases/$2" -maxdepth 1 -name '.rolecall-*' -printf '%T@\n'
  } | LC_ALL=C sort -n | tail -n 1)
  written=$(find "$1/releases/$2" \( -name .git -o -name .venv -o -name node_modules -o -name __pycache__ \) -prune \
    -o -type f -newermt "@$started" -print -quit) || return 0
  [ -n "$written" ]
}

held_releases() {
  local release
  for release in "$1"/releases/*; do
    ! may_hold_data "$1" "${release##*/}" || echo "held $release"
  done
}

# Releases that have never started go first, then the least recently started.
surplus_releases() {
  local current name protected=2
  current=$(readlink "$1/current" || true)
  if [ "${current##*/}" = "$3" ]; then protected=1; fi
  find "$1/releases" -mindepth 1 -maxdepth 1 -type d ! -name '.*' ! -name "$3" ! -path "${current:-/}" -printf '%f\n' |
    while read -r name; do
      echo "$(stat -c %.9Y "$1/releases/.started-$name" 2>/dev/null || echo 0) $name"
    done | LC_ALL=C sort -rn | tail -n "+$(($2 - protected + 1))" | cut -d ' ' -f 2- |
    while read -r name; do
      may_hold_data "$1" "$name" || echo "$name"
    done
}

prune() {
  local name
  rm -rf --one-file-system "$1"/releases/.pruned-*
  surplus_releases "$@" | while read -r name; do
    # A half-deleted release must not be mistaken for a whole one.
    mv -T "$1/releases/$name" "$1/releases/.pruned-$name"
    rm -f "$1/releases/.started-$name"
  done
  rm -rf --one-file-system "$1"/releases/.pruned-*
}

task=$1
shift
case $task in
  pruned) [ -z "$(surplus_releases "$@")$(compgen -G "$1/releases/.pruned-*")" ] ;;
  held) held_releases "$@" ;;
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
