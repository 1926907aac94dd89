#!/bin/sh
# Checks that systemd also knows RHEL's unit by Debian's name.
# shellcheck disable=SC2154
systemctl show --property=Names "$engine.service" | grep -q "$engine-server"
