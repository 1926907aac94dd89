#!/bin/sh
# Prints the name and the definition of each index of the last apply, one per line.
# shellcheck disable=SC2154 # See client.sh.
for body in "$indices"/*.json; do
  [ -e "$body" ] || continue
  index=$(basename "$body" .json)
  definition=$(get "$here" "/$index${typeless:-?}&ignore_unavailable=true&filter_path=**.settings,**.mappings")
  printf '%s %s\n' "$index" "$definition"
done
echo checked
