#!/bin/bash
# sftd-member: what is done to the sftd of this host while people are in calls.
#   answers   whether the running sftd serves its metrics
#   drain     begin no call, and wait until those that go on have ended; sftd ends by itself then
#   undrain   let it begin calls again
set -euo pipefail

settings=/etc/sftd/member.settings
# While a restart is postponed, sftd still uses the ports that it was started with.
started_with=/run/sftd-member.settings
[ ! -r "$started_with" ] || settings=$started_with
# Until sftd is started again on purpose, its unit does not start it: it would take calls that the restart ends.
once=/run/systemd/system/sftd.service.d/drain.conf
# Set by the settings.
engine='' metrics=''

fail() {
  printf '%s\n' "$*" >&2
  exit 1
}

running() {
  systemctl --quiet is-active sftd
}

calls() {
  curl -fsS --max-time 5 "$metrics" | sed -n 's/^sft_calls \([0-9]*\)$/\1/p'
}

undrain() {
  rm -f "$once"
  systemctl daemon-reload
  # One that still drains starts anew once its last call has ended.
  running || systemctl start sftd
}

drain() {
  local before='' now
  running || return 0
  trap 'undrain; exit 1' HUP INT TERM
  mkdir -p "${once%/*}"
  printf '[Service]\nRestart=no\n' >"$once"
  systemctl daemon-reload
  "$engine" kill --signal=TERM sftd >/dev/null
  while running; do
    now=$(calls) || now=''
    [ "$now" = "$before" ] || printf 'no call begins here any longer; %s go on\n' "$now"
    before=$now
    sleep 5 &
    wait $!
  done
  printf 'all calls have ended\n'
}

[ -r "$settings" ] || fail "there is no $settings: apply the role sft to this host"
# shellcheck source=/dev/null
. "$settings"
case "${1-}" in
  answers) curl -fsS --max-time 5 "$metrics" >/dev/null ;;
  drain) drain ;;
  undrain) undrain ;;
  *) fail 'usage: sftd-member answers|drain|undrain' ;;
esac
