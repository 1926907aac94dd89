#!/bin/sh
# usage: unread-values FILE NODE
# Fails, for `liveSettings`, if FILE is about to be replaced with SETTINGS.
set -eu
if [ "$(printenv SETTINGS)" != "$(cat "$1" 2>/dev/null)" ]; then
  echo "a node may not read them back. After the apply, run: kubectl get --raw /api/v1/nodes/$2/proxy/configz" >&2
  exit 1
fi
printf 'values\tunchanged\n'
