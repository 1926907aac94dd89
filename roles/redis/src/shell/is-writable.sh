#!/bin/sh
# usage: is-writable DIR NAME
# Fails if DIR exists, and is writable by neither the user nor the group NAME.
# It reads the mode, because a guard sees a read-only file system.
[ -e "$1" ] || exit 0
case $(stat -Lc '%U:%G:%A' "$1") in
  "$2":*:d?w* | *:"$2":d????w*) ;;
  *) exit 1 ;;
esac
