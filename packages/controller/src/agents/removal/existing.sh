#!/bin/sh
# usage: existing PATH…
# Prints those paths that exist, and the files of Rolecall that outlive the agent.
set -eu
for path in "$@" /usr/local/lib/rolecall /var/lib/rolecall-* /var/cache/rolecall-* /etc/rolecall-* /etc/rolecall/* \
  /etc/systemd/system/*.d/rolecall-prepared-*.conf; do
  case $path in
    # The removal deletes these.
    /etc/rolecall/agent.json | /etc/rolecall/agent.key | /etc/rolecall/agent.crt | /etc/rolecall/agent.*.renewed) ;;
    /etc/rolecall/ca.crt | /etc/rolecall/sealing.key | /etc/rolecall/proxy.env) ;;
    *) if [ -e "$path" ] || [ -L "$path" ]; then printf '%s\n' "$path"; fi ;;
  esac
done
