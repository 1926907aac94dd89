#!/bin/sh
# usage: undo-unless-linked DIRECTORY WITNESS COMMAND...
# Runs COMMAND to undo a change, unless the agent has reconnected since the change. A systemd timer runs this even if
# the agent is dead.
# WITNESS holds the time of the agent's last connection. If that is later than the change, the host is still reachable.
folder=$1 linked=0
read -r armed <"$folder/armed" || exit 0
[ ! -e "$2" ] || read -r linked <"$2"
[ "$linked" -le "$armed" ] || exit 0
shift 2
"$@" && : >"$folder/undone"
