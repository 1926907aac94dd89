#!/bin/sh
# usage: sh NAME ENDPOINT NETWORK ADDRESSES
# Checks that this host can be the node NAME in the cluster at ENDPOINT. Read-only. ADDRESSES is a comma-separated list
# of the endpoint's addresses if it is not in DNS, and empty otherwise.
set -eu
name=$1 endpoint=$2 network=$3 addresses=$4
kubeconfig=/etc/kubernetes/kubelet.conf

# Prints the CA that the node trusts, from its kubeconfig.
authority() {
  sed -n 's/^ *certificate-authority-data: *//p' "$kubeconfig" | base64 -d
  file=$(sed -n 's/^ *certificate-authority: *//p' "$kubeconfig")
  [ -z "$file" ] || cat "$file"
}

[ -e "$kubeconfig" ] || exit 0
code=0
authority | curl -s -o /dev/null --max-time 10 ${addresses:+--resolve "$endpoint:$addresses"} --cacert /dev/stdin "https://$endpoint/livez" || code=$?
# Exit code 60 means that another CA signed the server's certificate. An unreachable API proves nothing.
[ "$code" != 60 ] || die "it is a node of a different cluster from the one at $endpoint"

known=$(openssl x509 -noout -subject -in /var/lib/kubelet/pki/kubelet-client-current.pem 2>/dev/null | sed -n 's/.*system:node://p')
[ -z "$known" ] || [ "$known" = "$name" ] || die "it is registered as node $known, but the site calls it $name"

[ "$network" = routes ] || exit 0
for file in /etc/cni/net.d/*.conf /etc/cni/net.d/*.conflist; do
  [ -e "$file" ] || continue
  [ "$file" = /etc/cni/net.d/10-rolecall.conflist ] && exit 0
  # The first configuration by name takes effect.
  first=$(printf '%s\n' "$file" /etc/cni/net.d/10-rolecall.conflist | LC_ALL=C sort | head -n 1)
  [ "$first" != "$file" ] || die "$file belongs to another network plugin: set network: 'plugin' in the site"
done
