#!/bin/sh
# Succeeds if the sshd configuration $1 includes its drop-in directory, or does not exist yet.
[ ! -e "$1" ] || grep -qiE '^Include\s.*sshd_config\.d/' "$1"
