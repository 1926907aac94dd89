#!/bin/sh
# usage: check-secret OLD NEW
# Checks that a take-over keeps the secret. Otherwise, the relay would look healthy and refuse every client.
set -eu
secret_in() { sed -nE 's/^(zrest_secret[[:space:]]+|static-auth-secret=)([^[:space:]]+).*/\2/p' "$1" | tr -d '"'; }
old=$(secret_in "$1")
if [ -n "$old" ] && [ "$old" != "$(secret_in "$2")" ]; then
  echo "the relay's secret differs from zrest_secret in $1, so clients would be refused: store that value as the site's secret" >&2
  exit 1
fi
