#!/bin/sh
# usage: live-settings ADDRESS:PORT [NAME…]
# Prints the settings that kubeadm applies only when it creates a cluster, for `liveSettings`.
set -eu
server=$1
shift

certificate=$(timeout 10 openssl s_client -connect "$server" </dev/null 2>/dev/null | openssl x509)
for name; do
  check=-checkhost
  if echo "$name" | grep -qE ':|^[0-9.]+$'; then check=-checkip; fi
  state=missing
  if echo "$certificate" | openssl x509 -noout "$check" "$name" | grep -q 'does match'; then state=certified; fi
  printf 'names: %s\t%s\n' "$name" "$state"
done

endpoints=$(sed -n 's/.*--etcd-servers=//p' /etc/kubernetes/manifests/kube-apiserver.yaml | tr , '\n' | LC_ALL=C sort | paste -sd ,)
printf 'etcd.endpoints\t%s\n' "$endpoints"

proxy=$(/opt/kubernetes/current/kubectl --kubeconfig=/etc/kubernetes/admin.conf --server="https://$server" --request-timeout=10s \
  --namespace=kube-system get configmap kube-proxy --ignore-not-found --output 'jsonpath={.data.config\.conf}')
printf '%s\n' "$proxy" | tr -d "\"'" | awk '
  BEGIN { path[0] = "proxy" }
  # The last line of a list has all items, and replaces the earlier ones.
  $1 == "-" {
    items = items "," $2
    print path[depth] "\t" substr(items, 2)
    next
  }
  sub(/:( |$)/, " ") {
    depth = (index($0, $1) + 1) / 2
    path[depth] = path[depth - 1] "." $1
    items = ""
    print path[depth] "\t" ($2 == "null" || $2 == "[]" ? "" : $2)
  }'
