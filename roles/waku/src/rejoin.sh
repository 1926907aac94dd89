#!/bin/sh
# usage: rejoin KEY STAMP MESSAGES REASON
# Lets a node that failed its start guard start on a new volume, to which `controller identity restore` wrote its key.
# Such a volume has neither a stamp nor messages.
key=$1
stamp=$2
messages=$3
reason=$4

refuse() {
  echo "$1"
  exit 1
}

[ -s "$key" ] || refuse "$key is missing"
if [ -e "$stamp" ] && [ "$reason" = foreign ]; then
  refuse 'the volume belongs to another node, or its messages were replaced'
elif [ -e "$stamp" ] || [ -e "$messages/store.db" ]; then
  refuse 'it would lose stored messages'
fi
