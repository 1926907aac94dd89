#!/bin/sh
# Upgrades the agent on this host. Runs as root in its own unit. Leaves a watchdog that restores the previous agent
# unless the controller reaches the new one in time.
# shellcheck disable=SC2317,SC2154,SC2034 # script.ts puts the settings and the shared functions in front.

rolecall_upgrade() {
  set -eu
  umask 022
  LC_ALL=C.UTF-8
  export LC_ALL

  error_prefix=''
  root=/opt/rolecall
  settings=/etc/rolecall
  guard=/var/lib/rolecall/upgrade
  watchdog=rolecall-upgrade.service
  changed=no

  say() { printf '%s\n' "$*"; }

  detect_platform
  select_runtime || abort "the controller has no agent for $architecture, only for $architectures"
  former=$(readlink "$root/current")
  if [ "$former" = "$release_folder" ]; then
    say 'this release runs here already'
    return 0
  fi
  if systemctl is-active --quiet "$watchdog"; then abort 'another upgrade is in progress; it will finish within three minutes'; fi
  rm -rf "$guard" "$guard.new"
  work=$(mktemp -d)
  trap 'rm -rf "$work"' EXIT

  # --- Download from the agent's controller, authenticating with the host's certificate.
  setting() { sed -n "s/^.*\"$1\": *\"\([^\"]*\)\".*$/\1/p" "$settings/agent.json" | head -n 1; }
  url=$(setting controller)
  address=${url#https://}
  name=$(setting serverName)
  [ -z "$name" ] || url=https://$name:${address##*:}
  export_saved_proxy
  fetch() {
    curl -fsS --retry 5 --retry-connrefused --connect-timeout 20 --cert "$settings/agent.crt" --key "$settings/agent.key" \
      --cacert "$settings/ca.crt" ${name:+--connect-to "$name:${address##*:}:$address"} -o "$2" "$url/blobs/$1" ||
      abort "could not download $url/blobs/$1"
    printf '%s  %s\n' "$1" "$2" | sha256sum -c - >/dev/null 2>&1 || abort "checksum mismatch for download $1"
  }

  unpack_release
  timeout 30 "$release_folder/node" "$release_folder/agent.cjs" version >/dev/null ||
    abort 'the new agent does not start on this host; nothing was changed'

  # --- From here on, the watchdog is responsible for the agent, even after a power failure.
  mkdir -p "$guard.new/files"
  printf '%s\n' "$former" >"$guard.new/former"
  systemctl show --property MainPID --value "$unit" >"$guard.new/agent"
  printf '%s\n' "$watchdog_script" >"$guard.new/watch.sh"
  cat >"/etc/systemd/system/$watchdog" <<ROLECALL_UNIT
[Unit]
Description=Brings the former Rolecall agent back unless the controller reaches the new one
After=network.target

[Service]
Type=exec
ExecStart=/bin/sh $guard/watch.sh

[Install]
WantedBy=multi-user.target
ROLECALL_UNIT
  mv "$guard.new" "$guard"
  back_up_file() {
    number=$(find "$guard/files" -name '*.path' | wc -l)
    [ ! -e "$1" ] || cp -p "$1" "$guard/files/$number.content"
    printf '%s\n' "$1" >"$guard/files/$number.path"
  }
  systemctl daemon-reload
  systemctl enable --quiet --now "$watchdog"
  install_host_files
  switch_to "$release_folder"
  systemctl daemon-reload
  systemctl restart --no-block "$unit"
} </dev/null

rolecall_upgrade
