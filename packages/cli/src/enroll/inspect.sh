#!/bin/sh
# Prints what `controller enroll --ssh` needs to know about a host, as KEY=VALUE lines. Changes nothing.
setting() { sed -n "s/^.*\"$1\": *\"\([^\"]*\)\".*$/\1/p" /etc/rolecall/agent.json 2>/dev/null | head -n 1; }

if ! { command -v dpkg >/dev/null || [ -e /etc/redhat-release ]; } || [ ! -d /run/systemd/system ]; then
  system=$(sed -n 's/^PRETTY_NAME="*\([^"]*\)"*$/\1/p' /etc/os-release 2>/dev/null)
  echo "rolecall: unsupported system (${system:-$(uname -s)}): the agent needs Debian, Ubuntu or the RHEL family, booted with systemd" >&2
  exit 1
fi
echo "hostname=$(uname -n)"
echo "hostId=$(setting hostId)"
echo "controller=$(setting controller)"
echo "enrolledMachine=$(setting machine)"
# The same fingerprint as in packages/agent/src/connection/enroll/machine.ts.
echo "machine=$(cat /sys/class/dmi/id/product_uuid /etc/machine-id 2>/dev/null | sha256sum | cut -d ' ' -f 1)"
