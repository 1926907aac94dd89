#!/bin/bash
# usage: inspect debian|rhel
# Prints this host's Docker installation, one fact per line. It does not connect to the engine.
set -u
family=$1
is_installed() {
  if [ "$family" = rhel ]; then
    rpm --quiet -q "$1"
  else
    [ "$(dpkg-query -W -f '${db:Status-Status}' "$1" 2>/dev/null)" = installed ]
  fi
}

for package in docker.io docker-ce moby-engine; do
  if is_installed "$package"; then echo "engine $package" && found=yes; fi
done
if [ -e /snap/docker ]; then
  echo 'foreign it is a snap. Save its volumes and remove it'
elif is_installed podman-docker; then
  echo 'foreign podman-docker is installed. Remove that package'
elif [ -z "${found:-}" ] && command -v dockerd >/dev/null; then
  echo 'foreign it is not from a package. Stop it, and remove its programs and units'
fi
for directory in /usr/{local/,}{lib,libexec}/docker/cli-plugins; do
  if [ -x "$directory/docker-compose" ]; then echo "compose $directory"; fi
done
if [ -e /etc/docker/rolecall-defaults ]; then echo defaults; fi
if grep -qsE '"(credsStore|credHelpers)"' /root/.docker/config.json; then echo credential-helper; fi
options=$({
  pgrep -a -x dockerd
  cat /etc/default/docker /etc/systemd/system/docker.service{,.d/*.conf} | grep -v '^ *#'
} 2>/dev/null)
sed -nE 's/.*[ "](--data-root|--graph|-g)[ =]([^ "]+).*/data-option \2/p' <<<"$options"
if grep -oE -- '--config-file[ =][^ "]+' <<<"$options" | grep -qv '/etc/docker/daemon.json$'; then
  echo 'foreign it reads another file than /etc/docker/daemon.json. Move that file there, remove the option --config-file, and run "systemctl daemon-reload && systemctl restart docker" on the host'
fi
if grep -qE -- '--live-restore(=true)?([ "]|$)' <<<"$options"; then echo live-restore-option; fi
if [ -e /etc/docker/rolecall-keys ]; then echo "keys $(paste -sd ' ' /etc/docker/rolecall-keys)"; fi

# usage: print_json FACT FILE
print_json() {
  [ -s "$2" ] || return 0
  # Proxies and log drivers may have credentials.
  echo "$1 $(tr -d '\r\n' <"$2" | sed -E 's#://[^/"@]*@#://#g; s#("[^"]*(token|password|secret)[^"]*"\s*:\s*")([^"\\]|\\.)*#\1#gI')"
}
print_json settings /etc/docker/daemon.json
print_json restart-file /etc/docker/rolecall-restart.json
