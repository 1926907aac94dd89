#!/bin/bash
# usage: check-http ENDPOINT
set -eu
version=$(pgbackrest version)
dpkg --compare-versions "${version##* }" ge 2.58 ||
  die "$version cannot reach $1 without TLS. Use an https endpoint in \`backups\`, or install pgBackRest 2.58 or later."
