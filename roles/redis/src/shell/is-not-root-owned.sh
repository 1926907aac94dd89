#!/bin/sh
# usage: is-not-root-owned DIR
# Fails if DIR exists, and belongs to the user and the group root.
[ ! -e "$1" ] || [ "$(stat -Lc %u:%g "$1")" != 0:0 ]
