#!/bin/sh
# Replaces `mc_on` of count.sh for `tls: false`. It is a separate part so that clusters with TLS keep their guard, whose
# watcher restarts when it changes.
# shellcheck disable=SC2154 # count.sh and main.sh define the paths.

# `evidence` expects the drives' endpoints to start with https.
mc_on() (
  peer=$1 seconds=$2
  shift 2
  copy=$(mktemp -d -p "$work") &&
    sed "s|http://127\\.0\\.0\\.1:|http://$peer:|" "$config/mc/config.json" >"$copy/config.json" &&
    timeout -k 1 "$seconds" "$client" --config-dir "$copy" --no-color "$@" here 2>/dev/null |
    sed 's|"endpoint":"http://|"endpoint":"https://|g'
)
