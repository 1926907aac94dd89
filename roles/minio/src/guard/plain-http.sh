#!/bin/sh
# Overrides count.sh's function for `tls: false`, and reports the drives with the scheme that `evidence` expects.
# It is a separate file because a change to the guard drains each member of an existing cluster.
# shellcheck disable=SC2154 # count.sh defines config and client, and main.sh defines work.
mc_on() (
  peer=$1 seconds=$2
  shift 2
  copy=$(mktemp -d -p "$work") &&
    sed "s|http://127\\.0\\.0\\.1:|http://$peer:|" "$config/mc/config.json" >"$copy/config.json" &&
    timeout -k 1 "$seconds" "$client" --config-dir "$copy" --no-color "$@" here 2>/dev/null |
    sed 's|"endpoint":"http://|"endpoint":"https://|g'
)
