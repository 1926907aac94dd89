#!/bin/sh
# usage: remove-tools NAME HOME RECIPE
# Removes the backup program that a recipe has installed, with its keys and temporary files.
set -eu
launchers=/usr/local/lib/rolecall
name=$1
home=$2

rm -rf "${launchers:?}/programs/$name" "$launchers/programs/$name".*
rm -rf "$home/transfer" "$home"/archive*
if [ -e "$home/staged" ]; then
  while IFS= read -r directory; do
    # The rename keeps a resumed restore from using half-deleted files.
    [ ! -e "$directory/.rolecall-restore" ] || mv "$directory/.rolecall-restore" "$directory/.rolecall-restore.$$"
    rm -rf "$directory"/.rolecall-restore.*
  done <"$home/staged"
  rm "$home/staged"
fi
if [ "$3" = drill ] && [ -e "$home/drilled" ]; then
  while IFS= read -r directory; do
    [ ! -d "$directory" ] || find "$directory/" -xdev -mindepth 1 -ignore_readdir_race -delete
  done <"$home/drilled"
fi
# A member with a repository keeps its lock and its cache. The marker of an unfinished restore stays too.
if [ ! -e "$launchers/backups-${home##*/}" ] && [ ! -e "$home/restoring" ]; then
  rm -rf "$home"
  rmdir "${home%/*}" 2>/dev/null || :
fi
rm -f "$launchers/$name"
if rmdir "$launchers/programs" 2>/dev/null; then
  rm -rf "$launchers/node"
fi
