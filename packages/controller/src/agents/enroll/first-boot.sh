#!/bin/sh
# Enrolls this VM, retrying until it succeeds or the token expires. Installed by cloud-init. Deletes itself, and with it
# the token, when it finishes.
# shellcheck disable=SC2154 # cloud-init.ts puts the settings in front.

rolecall_first_boot() {
  set -u
  # Exit code with which the join script signals that retrying is pointless.
  ROLECALL_REFUSED=3
  # Do not re-enroll: some clouds treat a VM as new when only its user data has changed.
  ROLECALL_UNLESS_ENROLLED=yes
  export ROLECALL_REFUSED ROLECALL_UNLESS_ENROLLED

  say() { printf 'rolecall: %s\n' "$*"; }
  finish() {
    systemctl disable --quiet "$unit"
    rm -f "/etc/systemd/system/$unit" "$0"
    exit "$1"
  }
  install_curl() {
    say 'curl is missing; installing it'
    apt-get update -qq && DEBIAN_FRONTEND=noninteractive apt-get install -qq --no-install-recommends curl
  }
  # Use pipes so that neither the join script nor the token ends up in an argument or a temporary file.
  join() {
    command -v curl >/dev/null || install_curl || return 1
    script=$(printf 'url = "%s/join/%s"\n' "$url" "$token" |
      curl -fsSk --connect-timeout 20 --max-time 120 --pinnedpubkey "$pin" --config -) || {
      say "request to $url failed"
      return 1
    }
    printf '%s\n' "$script" | sh
  }

  pause=5
  while :; do
    join
    case $? in
      0) finish 0 ;;
      "$ROLECALL_REFUSED") finish 1 ;;
    esac
    if [ "$(date +%s)" -ge "$expires_at" ]; then
      say 'the token expired before this VM was enrolled; generate new user data with: controller enroll --cloud-init'
      finish 1
    fi
    # Add jitter so that VMs that were created together do not retry together.
    wait=$((pause + $$ % 5))
    say "this VM is not enrolled yet; retrying in $wait s"
    sleep "$wait"
    pause=$((pause < 150 ? pause * 2 : 300))
  done
}

{ rolecall_first_boot; }
