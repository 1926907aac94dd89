#!/bin/bash
# Prints this host's Docker installation, one fact per line. It does not connect to the engine.
set -u
is_installed() { [ "$(dpkg-query -W -f '${db:Status-Status}' "$1" 2>/dev/null)" = installed ]; }

for package in docker.io docker-ce moby-engine; do
  if is_installed "$package"; then echo "engine $package" && found=yes; fi
done
if [ -e /snap/docker ]; then
  echo 'foreign it is a snap'
elif is_installed podman-docker; then
  echo 'foreign podman-docker is installed'
elif [ -z "${found:-}" ] && command -v dockerd >/dev/null; then
  echo 'foreign it is not from a package'
fi
for directory in /usr/{local/,}{lib,libexec}/docker/cli-plugins; do
  if [ -x "$directory/docker-compose" ]; then echo "compose $directory"; fi
done
if [ -e /etc/docker/rolecall-defaults ]; then echo defaults; fi
if [ -e /etc/docker/rolecall-restart.json ]; then echo restart-file; fi
if grep -qsE '"(credsStore|credHelpers)"' /root/.docker/config.json; then echo credential-helper; fi
options=$({ pgrep -a -x dockerd; cat /etc/default/docker /etc/systemd/system/docker.service{,.d/*.conf} | grep -v '^ *#'; } 2>/dev/null)
sed -nE 's/.*[ "](--data-root|--graph|-g)[ =]([^ "]+).*/data-option \2/p' <<<"$options"
if grep -oE -- '--config-file[ =][^ "]+' <<<"$options" | grep -qv '/etc/docker/daemon.json$'; then
  echo 'foreign it reads another file than /etc/docker/daemon.json'
fi
if [ -s /etc/docker/daemon.json ]; then
  # Proxies and log drivers may have credentials.
  echo "settings $(tr -d '\r\n' </etc/docker/daemon.json | sed -E 's#://[^/"@]*@#://#g; s#("[^"]*(token|password|secret)[^"]*"\s*:\s*")[^"]*#\1#gI')"
fi
