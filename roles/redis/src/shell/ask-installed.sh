#!/bin/sh
# usage: ask_installed server|sentinel ARG…
# Sends a command without starting Node. A plan may meet a member of 0.2.0, which has no ask script yet.
# shellcheck disable=SC2154
ask_installed() {
  if [ -x "/usr/local/lib/rolecall/$engine-ask" ]; then
    "/usr/local/lib/rolecall/$engine-ask" "$@"
  else
    "/usr/local/lib/rolecall/$engine-member" ask "$@"
  fi
}
