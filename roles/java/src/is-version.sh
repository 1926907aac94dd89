#!/bin/sh
# usage: is-version HOME VERSION
# Checks that the Java in HOME has the given major version. Java 8 reports its version as 1.8.
found=$("$1/bin/java" -version 2>&1 | sed -n 's/.* version "\(1\.\)\{0,1\}\([0-9]*\).*/\2/p')
[ "$found" = "$2" ] || {
  echo "$1 is Java ${found:-(unknown version)}, expected $2"
  exit 1
}
