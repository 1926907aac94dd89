#!/bin/sh
# usage: run-arguments SCRIPT… -- ARGUMENT…
# Joins the scripts, and runs them with the arguments. See `inlineScripts` in member-program.ts.
script=
while [ "${1?missing --}" != -- ]; do
  script="$script$1
"
  shift
done
shift
eval "$script"
