#!/bin/sh
# usage: data-paths [OTHER-DIRECTORY…]
# Prints the directories that the engine would use if it started now. Asking the engine would start it through its socket.
set -u
unit=$(systemctl show -p ExecStart -p Environment -p EnvironmentFiles docker.service) || exit 1

options() {
  printf '%s\n' "$unit"
  printf '%s\n' "$unit" | sed -n 's/^EnvironmentFiles=\(.*\) (.*/\1/p' | while read -r file; do
    grep -sv '^ *#' "$file"
  done
}

root=$(options | tr -d "\"'" | sed -nE 's#.*[ =](--data-root|--graph|-g)[ =]+(/[^ ]+).*#\2#p' | tail -n 1)
if [ -z "$root" ] && [ -e /etc/docker/daemon.json ]; then
  root=$(tr -d '\r\n\134' </etc/docker/daemon.json | sed -nE 's/.*"(data-root|graph)"\s*:\s*"([^"]*)".*/\2/p')
fi
root=$(cd / && realpath -ms "${root:-/var/lib/docker}")
printf '%s\n' "$root" "$root/volumes" "$@"
