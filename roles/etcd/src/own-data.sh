#!/bin/sh
# usage: own-data DATA CONFIG TOKEN NAME
# Checks that any existing data belongs to the cluster with this token. A reinstalled system has only the data's label.
[ ! -e "$1/member" ] || grep -qsxF "initial-cluster-token: $3" "$2" || grep -qsxF "$3 $4" "$1/member/owner" || exit 1
