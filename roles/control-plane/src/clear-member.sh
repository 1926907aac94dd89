#!/bin/sh
# usage: clear-member
# Resets a host whose etcd member was removed, so that it can join again. Does nothing on a rebuilt host.
set -eu
node=/usr/local/lib/rolecall/kubernetes-node
data=/var/lib/etcd

if [ -e "$node" ] && [ -e /opt/kubernetes/current ] && systemctl cat kubelet >/dev/null 2>&1; then "$node" leave keep-etcd; fi
rm -f /etc/kubernetes/joining /etc/kubernetes/founding "$data/.rolecall-member"*
# The wrong disk may be mounted here, so its data is kept.
if [ -e "$data/member" ]; then
  aside=$data.replaced-$(date -u +%Y%m%dT%H%M%SZ)
  mkdir -m 700 "$aside"
  mv "$data/member" "$aside/"
  echo "The old etcd data is in $aside."
fi
