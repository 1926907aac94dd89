#!/bin/sh
# usage: holds-cluster [or-unknown]
# Fails if this control plane's etcd is empty, for example after a start with a blank disk. With `or-unknown`, it passes
# if etcd cannot be queried, because a plan must not block the apply that would bring etcd back.
set -eu
config=/etc/kubernetes
tls=$config/pki/etcd
lenient=${1:-}

unknown() {
  [ -z "$lenient" ] || exit 0
  echo "$*" >&2
  exit 2
}

if [ ! -e "$config/manifests/etcd.yaml" ] || [ -e "$config/founding" ] || [ -e "$config/joining" ]; then
  unknown 'This host is not a complete control plane.'
fi
# kubeadm writes this object when it creates a cluster, and the API server never does.
prefix=$(sed -n 's/.*--etcd-prefix=//p' "$config/manifests/kube-apiserver.yaml" 2>/dev/null) || :
key=$(printf %s "${prefix:-/registry}/configmaps/kube-system/kubeadm-config" | base64 -w 0)
reply=$(curl -fsS --max-time 10 --cacert "$tls/ca.crt" --cert "$tls/healthcheck-client.crt" --key "$tls/healthcheck-client.key" \
  --data "{\"key\":\"$key\",\"count_only\":true}" https://127.0.0.1:2379/v3/kv/range) || unknown 'etcd on this host does not answer, or has no majority.'
case $reply in
  *'"count":"1"'*) ;;
  *'"header"'*)
    echo 'etcd on this host is empty: it has no ConfigMap kube-system/kubeadm-config, so it was started without its data.' >&2
    exit 1
    ;;
  *) unknown "Unexpected reply from etcd: $reply" ;;
esac
