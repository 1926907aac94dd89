#!/bin/sh
# Starts the Rolecall host program that has this file's name. Run it without arguments to list its tasks.
unset NODE_OPTIONS NODE_PATH NODE_TLS_REJECT_UNAUTHORIZED NODE_USE_ENV_PROXY
home=/usr/local/lib/rolecall/programs/${0##*/}
node=/usr/local/lib/rolecall/node/node
# A rollback can restore a removed program, but only the next apply restores its runtime.
if [ ! -x "$node" ]; then
  echo "warning: $node is missing, so ${0##*/} depends on the agent: apply the site again" >&2
  node=/opt/rolecall/current/node
fi
exec "$node" "$home/current/main.cjs" "$home" "$@"
