#!/bin/sh
# usage: has-tokens MEMBER_FILE WANTED INSTALLED
# Succeeds if the member has already started, or will start with the wanted tokens.
[ -e "$1" ] || cmp -s "$2" "$3"
