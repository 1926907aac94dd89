#!/bin/sh
# usage: batch COUNT WORD… [COUNT WORD…]…
# Runs commands of COUNT words each, in turn. Prints a line with each one's exit code after its output.
run_first() {
  left=$1
  shift
  for word in "$@"; do
    shift
    [ "$left" = 0 ] || { set -- "$@" "$word" && left=$((left - 1)); }
  done
  "$@"
}

while [ "$#" -gt 0 ]; do
  run_first "$@"
  printf '\n--- exit code %s\n' "$?"
  shift $(($1 + 1))
done
