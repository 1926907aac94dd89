#!/bin/sh
# usage: rejoin KEY STAMP REASON    Whether a node that failed its start guard may start anyway.
#
# Messages expire, so older or missing ones do no harm. Another node's volume does: both nodes would have one key.
# A volume without a stamp is new, and `controller identity restore` has put the key there.
key=$1 stamp=$2 reason=$3
[ -s "$key" ] || { echo "$key is missing"; exit 1; }
[ "$reason" != foreign ] || [ ! -e "$stamp" ] || { echo 'the volume belongs to another node'; exit 1; }
