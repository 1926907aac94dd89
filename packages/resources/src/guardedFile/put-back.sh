#!/bin/sh
# usage: put-back RECORD FILE COMMAND...
# Restores the previous version of FILE, then runs COMMAND to activate it. Only root can write to the file's directory.
# The sync of uutils flushes every disk and ignores write errors.
if command -v gnusync >/dev/null; then sync() { gnusync "$@"; }; fi
former=$1/former path=$2
shift 2
if [ -e "$former" ]; then
  cp --preserve=mode,ownership -- "$former" "$path.rolecall-undo" || exit 1
  # A wrong label is better than no undo.
  [ ! -e /sys/fs/selinux/enforce ] || chcon --reference="$path" -- "$path.rolecall-undo"
  sync -- "$path.rolecall-undo" && mv -f -- "$path.rolecall-undo" "$path" || exit 1
else
  rm -f -- "$path"
fi
exec "$@"
