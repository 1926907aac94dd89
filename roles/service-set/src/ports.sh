#!/bin/bash
# usage: ports ADDRESS PORT…
# Exits 0 if every port accepts connections. Otherwise prints the first port that does not.
address=$1
shift
for port in "$@"; do
  (exec 3<>"/dev/tcp/$address/$port") 2>/dev/null || {
    echo "nothing is listening on port $port of $address" >&2
    exit 1
  }
done
