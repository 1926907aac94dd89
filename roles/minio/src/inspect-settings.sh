#!/bin/sh
# usage: inspect-settings DECLARED
# Identifies the encryption keys of this member's settings and of the DECLARED ones. Then prints the names of its settings.
# shellcheck disable=SC2154 # identify-key.sh comes first.
set -eu

key_in_use
identify_key "$1"
printf %s "$current" | cut -d = -f 1
