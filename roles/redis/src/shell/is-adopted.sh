#!/bin/sh
# usage: is-adopted USERS DIR COMMAND...
# Checks that this host's existing Redis data has been adopted. Succeeds on a member, which has the ACL file USERS, and
# on a host without DIR. Otherwise runs COMMAND.
users=$1 folder=$2
shift 2
[ -s "$users" ] || [ ! -e "$folder" ] || exec "$@"
