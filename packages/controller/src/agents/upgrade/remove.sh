#!/bin/sh
# Uninstalls the agent. The removal is delayed briefly so that the controller still receives this script's result.
set -eu
# After a rollback, host programs may be using the agent's Node. They need their own to survive.
runtime=/usr/local/lib/rolecall/node
if [ ! -x "$runtime/node" ] && ls /usr/local/lib/rolecall/programs/*/current/main.cjs >/dev/null 2>&1; then
  (umask 022 && mkdir -p "$runtime")
  cp /opt/rolecall/current/node "$runtime/node.new"
  chmod 755 "$runtime/node.new"
  "$runtime/node.new" -e ''
  mv -f "$runtime/node.new" "$runtime/node"
fi
# Files that users added to /etc/rolecall are kept.
exec systemd-run --quiet --collect --on-active=2 --unit=rolecall-remove --description=rolecall-remove /bin/sh -c '
  systemctl disable --quiet --now rolecall-agent.service
  rm -f /etc/systemd/system/rolecall-agent.service /etc/systemd/system/rolecall-steps.slice /etc/needrestart/conf.d/rolecall.conf
  rmdir /etc/needrestart/conf.d /etc/needrestart 2>/dev/null
  rm -rf /opt/rolecall /var/lib/rolecall /run/rolecall
  cd /etc/rolecall && rm -f agent.json agent.key agent.crt agent.key.renewed agent.crt.renewed ca.crt sealing.key proxy.env
  find /etc/rolecall -depth -type d -empty -delete
  systemctl daemon-reload
'
