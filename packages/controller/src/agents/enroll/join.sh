#!/bin/sh
# Enrolls this host with a Rolecall controller and starts the agent. Run as root; safe to run again.
# shellcheck disable=SC2317,SC2154,SC2034 # script.ts puts the settings and the shared functions in front.

rolecall_join() {
  set -eu
  umask 022
  LC_ALL=C.UTF-8
  export LC_ALL

  error_prefix='rolecall: '
  root=/opt/rolecall
  settings=/etc/rolecall
  state=/var/lib/rolecall
  changed=no

  say() { printf 'rolecall: %s\n' "$*"; }

  # --- Check the prerequisites before changing anything.
  [ "$(id -u)" = 0 ] || abort 'this script must run as root: end the command with "| sudo sh"'
  for tool in curl sha256sum getconf systemctl; do
    command -v "$tool" >/dev/null 2>&1 || abort "$tool not found: install it and run the command again"
  done
  [ -d /run/systemd/system ] || abort 'the agent requires systemd, but this host was not booted with it'
  detect_platform
  select_runtime || abort "the controller has no agent for $architecture, only for $architectures (if it runs from a clone, run \"npm run agent -- $architecture\" there)"
  if [ "$token_state" = used ] && ! grep -qs "$token_hash" "$settings/agent.json"; then
    printf 'rolecall: %s\n' 'this token has no uses left: create a new one with: controller enroll' >&2
    exit "${ROLECALL_REFUSED:-1}"
  fi

  export_saved_proxy

  # --- Downloads. The token is passed on stdin to keep it out of the process list, and content is verified by hash.
  work=$(mktemp -d)
  trap 'rm -rf "$work"' EXIT
  get() {
    printf 'header = "Authorization: Bearer %s"\nheader = "Rolecall-Host: %s"\n' "$token" "${host_id:-}" |
      curl -fsSk --retry 3 --connect-timeout 20 --pinnedpubkey "$pin" --config - -o "$2" "$url/$1"
  }
  # Retry with jitter, because connections may be dropped when many hosts share an address. Exit code 22 is an HTTP
  # error.
  fetch() {
    tries=1
    until get "blobs/$1" "$2"; do
      if [ "$?" = 22 ] || [ "$tries" = 8 ]; then abort "could not download $url/blobs/$1${https_proxy:+ through the proxy}"; fi
      [ "$tries${https_proxy:-}" != 1 ] || say 'retrying; if this host needs a proxy, create the enrollment command with --proxy'
      sleep "$((tries + $$ % 7))"
      tries=$((tries + 1))
    done
    printf '%s  %s\n' "$1" "$2" | sha256sum -c - >/dev/null 2>&1 || abort "checksum mismatch for download $1"
  }

  # A host that has the agent already downloads nothing, so it would save a wrong proxy and go offline.
  if [ -n "${https_proxy:-${HTTPS_PROXY:-}}" ] && [ -f "$settings/agent.json" ]; then
    get joined "$work/state" || abort "cannot reach $url through the proxy; nothing was changed"
  fi

  # --- Install the agent and its Node runtime.
  mkdir -p "$root"
  unpack_release
  if [ "$(readlink "$root/current" || true)" != "$release_folder" ]; then
    switch_to "$release_folder"
    changed=yes
  fi

  # --- Enroll. The private key is generated here and never leaves the host.
  printf '%s\n' "$ca_certificate" >"$work/ca.crt"
  checksums() { cksum "$settings/agent.json" "$settings/proxy.env" 2>/dev/null || true; }
  before=$(checksums)
  enrolled=$(ROLECALL_TOKEN=$token "$root/current/node" "$root/current/agent.cjs" enrol \
    --url "$url" --ca "$work/ca.crt" --pin "$pin" --settings "$settings" --state "$state" \
    ${ROLECALL_UNLESS_ENROLLED:+--unless-enrolled}) || exit 1
  say "$enrolled"
  relabel "$settings" "$state"
  [ "$before" = "$(checksums)" ] || changed=yes

  # --- Install the systemd units.
  back_up_file() { :; }
  install_host_files
  if [ "$changed" = yes ]; then
    systemctl enable --quiet --no-reload "$unit"
    systemctl daemon-reload
    systemctl restart "$unit"
    say "started $unit"
  elif ! systemctl is-active --quiet "$unit"; then
    systemctl enable --quiet "$unit"
    systemctl start "$unit"
    say "started $unit"
  fi

  # --- Wait for the agent to connect.
  # Take the first hostId, because a re-enrolled host also records its previous id.
  host_id=$(sed -n '/"hostId"/{s/.*"hostId": *"\([0-9a-f-]*\)".*/\1/p;q;}' "$settings/agent.json")
  polls=0
  while [ "$polls" -lt 33 ]; do
    if get joined "$work/state" 2>/dev/null && [ "$(cat "$work/state")" = linked ]; then
      say 'done: the agent is connected to the controller'
      return 0
    fi
    # Most agents connect within the first second.
    if [ "$polls" -lt 4 ]; then sleep 0.25; else sleep 1; fi
    polls=$((polls + 1))
  done
  abort "the agent is installed but did not connect within 30 s; check: journalctl -u $unit -n 20"
} </dev/null

rolecall_join
