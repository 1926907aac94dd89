#!/bin/bash
# sftd-member: manages the local sftd without interrupting calls.
#   answers   checks that the running sftd serves its metrics
#   drain     rejects new calls and waits for active ones to end, after which sftd exits
#   undrain   accepts new calls again
set -euo pipefail

settings=/etc/sftd/member.settings
# While a restart is postponed, sftd still uses the ports that it was started with.
started_with=/run/sftd-member.settings
[ ! -r "$started_with" ] || settings=$started_with
# Drop-in that disables automatic restarts after a drain. Otherwise sftd would accept calls that the planned restart
# would cut off.
drain_drop_in=/run/systemd/system/sftd.service.d/drain.conf
# Set by the settings file.
engine='' metrics=''

is_running() {
  systemctl --quiet is-active sftd
}

count_calls() {
  curl -fsS --max-time 5 "$metrics" | sed -n 's/^sft_calls \([0-9]*\)$/\1/p'
}

undrain() {
  rm -f "$drain_drop_in"
  systemctl daemon-reload
  # If sftd is still draining, systemd restarts it after its last call ends.
  is_running || systemctl start sftd
}

drain() {
  local before='' now
  is_running || return 0
  trap 'undrain; exit 1' HUP INT TERM
  mkdir -p "${drain_drop_in%/*}"
  printf '[Service]\nRestart=no\n' >"$drain_drop_in"
  systemctl daemon-reload
  "$engine" kill --signal=TERM sftd >/dev/null
  while is_running; do
    now=$(count_calls) || now=''
    [ "$now" = "$before" ] || printf 'refusing new calls; %s still active\n' "$now"
    before=$now
    sleep 5 &
    wait $!
  done
  printf 'all calls have ended\n'
}

[ -r "$settings" ] || die "$settings is missing: apply the sft role to this host"
# shellcheck source=/dev/null
. "$settings"
case "${1-}" in
  answers) curl -fsS --max-time 5 "$metrics" >/dev/null ;;
  drain) drain ;;
  undrain) undrain ;;
  *) die 'usage: sftd-member answers|drain|undrain' ;;
esac
