#!/bin/sh
set -e
unit=rolecall-controller.service

if [ "$1" = configure ] && [ -z "${2:-}" ] && [ -n "${ROLECALL_CLIENT_ONLY:-}" ]; then
  # Record the unit as disabled, so that upgrades don't start it either.
  deb-systemd-helper update-state "$unit" >/dev/null || true
elif [ "$1" = configure ]; then
  # Enable on first install, and respect the administrator's choice afterwards.
  if deb-systemd-helper --quiet was-enabled "$unit"; then
    deb-systemd-helper enable "$unit" >/dev/null || true
  else
    deb-systemd-helper update-state "$unit" >/dev/null || true
  fi
  if [ -d /run/systemd/system ]; then
    systemctl daemon-reload || true
    deb-systemd-invoke restart "$unit" >/dev/null || true
  fi
  if [ -e "/etc/systemd/system/$unit" ] && [ ! -L "/etc/systemd/system/$unit" ]; then
    echo "rolecall: the service belongs to another installation. Run 'controller install --remove' with that installation, then restart $unit"
  elif [ -d /run/systemd/system ] && { [ -z "$2" ] || systemctl --quiet is-active "$unit"; }; then
    # Creating the CA or migrating the store takes a few seconds.
    tries=0
    while [ "$tries" -lt 30 ] && ! controller hosts >/dev/null 2>&1; do
      tries=$((tries + 1))
      sleep 1
    done
    if [ "$tries" -lt 30 ] && [ -n "$2" ]; then
      echo 'rolecall: the controller is running; once the hosts have reconnected, run: sudo controller hosts upgrade'
    elif [ "$tries" -lt 30 ]; then
      echo 'rolecall: the controller runs as a service; next: sudo controller enroll'
    else
      echo 'rolecall: the controller is not responding yet. See: journalctl -u rolecall-controller'
    fi
  fi
fi
