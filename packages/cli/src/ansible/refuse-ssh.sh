#!/bin/sh
# Replaces ssh. Ansible reports exit code 255 as "unreachable".
set -eu
echo 'This connection would bypass the agents. Set ansible_connection=rolecall, or pass --allow-ssh.' >&2
exit 255
