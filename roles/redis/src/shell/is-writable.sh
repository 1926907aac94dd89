#!/bin/sh
# usage: is-writable DIR NAME
# Fails if DIR exists, and the user NAME cannot create files in it, as its owner or through the group NAME.
# It reads the mode, because a guard sees a read-only file system.
[ -e "$1" ] || exit 0
case $(stat -Lc '%U:%G:%A' "$1") in
  "$2":*:drw[xs]*) ;;
  "$2":*) exit 1 ;;
  *:"$2":d???rw[xs]*) ;;
  *) exit 1 ;;
esac
