#!/bin/sh
# Uninstalls the agent. The removal is delayed briefly so that the controller still receives this script's result.
set -eu
# Files that users added to /etc/rolecall are kept.
exec systemd-run --quiet --collect --on-active=2 --unit=rolecall-remove --description=rolecall-remove /bin/sh -c '
  systemctl disable --quiet --now rolecall-agent.service
  rm -f /etc/systemd/system/rolecall-agent.service /etc/systemd/system/rolecall-steps.slice /etc/needrestart/conf.d/rolecall.conf
  rm -rf /opt/rolecall /var/lib/rolecall /run/rolecall
  cd /etc/rolecall && rm -f agent.json agent.key agent.crt agent.key.renewed agent.crt.renewed ca.crt sealing.key proxy.env
  find /etc/rolecall -depth -type d -empty -delete
  systemctl daemon-reload
'
