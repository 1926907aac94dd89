#!/bin/sh
# The join script downloads the agent with curl, which minimal images lack.
if ! command -v curl >/dev/null; then
  install_curl() { DEBIAN_FRONTEND=noninteractive apt-get install -qq --no-install-recommends -o DPkg::Lock::Timeout=120 curl; }
  if ! { install_curl || { apt-get update -qq && install_curl; }; } </dev/null >/dev/null; then
    echo 'rolecall: curl is missing, and apt-get could not install it' >&2
    exit 1
  fi
fi
