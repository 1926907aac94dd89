#!/bin/sh
# usage: plugins apply|check add|match HOME PROGRAM [NAME=CHECKSUM|NAME=bundled]…
# Changes the plugins of the server in HOME, or checks that there is nothing to change. "add" installs the missing ones,
# which is safe while the server runs. "match" also replaces and removes plugins, except those from the server's archive.
set -eu
task=$1 scope=$2 home=$3 program=$4
shift 4
# One file for each plugin that this script has installed, containing its checksum.
records=$home/rolecall-plugins
# Holds a plugin while its replacement is being installed.
aside=$home/rolecall-plugins-replaced

change() { [ "$task" = apply ] || exit 1; }
tool() { "$home/bin/$program-plugin" "$@"; }
remove() { [ ! -e "$home/plugins/$1" ] || tool remove "$1"; }

# usage: install_zip NAME CHECKSUM
install_zip() {
  before=$(ls "$home/plugins")
  tool install --batch "file://$DOWNLOADS-$1/$2/plugin.zip" || return 1
  for directory in "$home"/plugins/*; do
    actual=${directory##*/}
    ! printf '%s\n' "$before" | grep -qxF "$actual" || continue
    # The server does not start if it cannot read its whole configuration directory.
    [ ! -d "$CONFIG/$actual" ] || chgrp -hR "$ACCOUNT" "$CONFIG/$actual" || return 1
    [ "$actual" = "$1" ] || {
      remove "$actual"
      echo "the plugin that the site calls $1 is called $actual: use that name" >&2
    }
  done
  [ -d "$home/plugins/$1" ] && sync -f "$home"
}

put_back() { [ ! -d "$aside/$1" ] || { rm -rf "$home/plugins/$1" && mv "$aside/$1" "$home/plugins/"; }; }

# usage: ensure NAME CHECKSUM
ensure() {
  installed=$(cat "$records/$1" 2>/dev/null) || :
  if [ -d "$home/plugins/$1" ]; then
    [ -n "$installed" ] || die "the server's archive already includes the plugin $1: declare it as 'bundled'"
    case "$scope:$installed" in *":$2") return 0 ;; match:* | *:unfinished) ;; *) return 0 ;; esac
  fi
  change
  mkdir -p "$records" "$aside" "$CONFIG"
  put_back "$1"
  [ ! -d "$home/plugins/$1" ] || mv "$home/plugins/$1" "$aside/"
  [ -n "$installed" ] || echo unfinished >"$records/$1"
  install_zip "$1" "$2" || {
    put_back "$1"
    die "could not install the plugin $1"
  }
  echo "$2" >"$records/$1"
  rm -rf "${aside:?}/$1"
}

for record in "$records"/*; do
  if [ "$scope" != match ] || [ ! -e "$record" ]; then continue; fi
  case " $* " in *" ${record##*/}=bundled "*) ;; *" ${record##*/}="*) continue ;; esac
  change
  remove "${record##*/}"
  rm "$record"
done

for plugin in "$@"; do
  name=${plugin%=*}
  if [ "${plugin#*=}" != bundled ]; then
    ensure "$name" "${plugin#*=}"
  elif [ ! -d "$home/plugins/$name" ] && [ ! -d "$home/modules/$name" ]; then
    die "the server's archive does not include the plugin $name: add its zip file as an artifact, and set its sha256"
  fi
done
