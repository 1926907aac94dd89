#!/bin/sh
# Runs an agent for the length of one `--ssh` or `--local` command. Runs as root, and talks to the CLI on stdin and
# stdout: first in lines, then through the agent's tunnel. Closing stdin ends the session.
# shellcheck disable=SC2317,SC2154,SC2034 # script.ts puts the settings and the shared functions in front.

rolecall_session() {
  set -eu
  umask 022
  cd /
  LC_ALL=C.UTF-8
  export LC_ALL

  error_prefix='rolecall: '
  root=/opt/rolecall
  settings=/etc/rolecall
  state=/var/lib/rolecall
  work=/run/rolecall/session

  say() { :; }

  [ -d /run/systemd/system ] || abort 'unsupported system: the agent needs a host that was booted with systemd'
  is_enrolled() { [ -e "/etc/systemd/system/$unit" ]; }
  if is_enrolled; then
    abort 'this host is enrolled with a controller; use that controller, without --ssh or --local'
  fi
  detect_platform
  select_runtime || abort "there is no agent for $architecture, only for $architectures"

  mkdir -p /run/rolecall
  chmod 700 /run/rolecall
  exec 9</run/rolecall
  flock -w 15 9 || abort 'another --ssh or --local command is using this host'

  # A session that keeps no state removes only the directories that it created.
  created=
  for path in "$root" "$settings" "$state"; do [ -e "$path" ] || created="$created $path"; done
  keep=yes
  clean_up() {
    # The tunnel creates this file if nothing was applied to this host.
    if [ "$keep" = if-used ] && [ -e "$work/unused" ]; then keep=no; fi
    rm -rf "$work" "$root/.download"
    # A real enrollment may have happened in the meantime.
    if is_enrolled; then return 0; fi
    rm -rf "$root/.unpacked"
    rmdir /run/rolecall 2>/dev/null || true
    [ "$keep" = no ] || return 0
    rm -f "$settings/agent.json" "$settings"/agent.key* "$settings"/agent.crt* "$settings"/sealing.key* "$settings/ca.crt"
    systemctl stop rolecall-steps.slice rolecall.slice 2>/dev/null || true
    for path in $created; do
      # A site may have put files into the settings directory.
      if [ "$path" = "$settings" ]; then rmdir "$path" 2>/dev/null || true; else rm -rf "$path"; fi
    done
    rm -rf /run/rolecall
  }
  trap clean_up EXIT
  trap 'exit 1' HUP INT PIPE TERM

  setting() { sed -n "s/^.*\"$1\": *\"\([^\"]*\)\".*$/\1/p" "$settings/agent.json" 2>/dev/null | head -n 1; }
  machine=$(cat /sys/class/dmi/id/product_uuid /etc/machine-id 2>/dev/null | sha256sum | cut -d ' ' -f 1)
  echo "hello $machine $(setting hostId) $(setting machine)"
  read -r mode action token
  [ -e "$settings/agent.json" ] || keep=no

  # /run is too small for the runtime on some hosts, so the download is a link to the disk.
  mkdir -p "$work" "$root/.download"
  fetch() {
    echo "fetch $1"
    read -r size
    head -c "$size" >"$root/.download/$1"
    ln -sf "$root/.download/$1" "$2"
    printf '%s  %s\n' "$1" "$2" | sha256sum -c - >/dev/null 2>&1 || abort 'the upload of the agent was incomplete'
  }
  unpack_release
  switch_to "$release_folder"
  printf '%s\n' "$ca_certificate" >"$work/ca.crt"

  if [ "$keep" = no ] && [ "$mode" = keep ]; then keep=if-used; fi
  umask 077
  mkdir -p "$state"
  echo tunnel
  ROLECALL_TOKEN=$token "$root/current/node" "$root/current/agent.cjs" tunnel "$action"
}

# The shell must not read any further commands, because the rest of stdin is data.
{
  rolecall_session
  exit
}
