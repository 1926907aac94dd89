#!/bin/sh
# usage: kubernetes-certificates
# Renews this control plane's certificates if any expires soon, and restarts the components that cache them. A lease in
# the cluster ensures that only one control plane does this at a time.
set -eu
name='' address=''
# shellcheck source=/dev/null
. /etc/kubernetes/node.conf
programs=/opt/kubernetes/current
export KUBECONFIG=/etc/kubernetes/admin.conf
# 90 days. The certificates are valid for a year.
renewal_window=7776000
# Exists from before the renewal until all components have restarted, so that an interrupted run is resumed.
renewing=/etc/kubernetes/renewing
lease=rolecall-certificates
# A lease older than this many seconds belongs to a control plane that crashed during renewal.
longest=1800

kubectl() { "$programs/kubectl" --server="https://$address:6443" --request-timeout=10s --namespace=kube-system "$@"; }

certificates() {
  find /etc/kubernetes/pki -name '*.crt' ! -name '*ca.crt' -exec cat {} +
  for user in admin super-admin controller-manager scheduler; do
    sed -n 's/^ *client-certificate-data: *//p' "/etc/kubernetes/$user.conf" 2>/dev/null | base64 -d
  done
}
# Checks whether any certificate expires within $1 seconds.
any_expires_within() {
  all=$(mktemp -d)
  certificates | awk -v folder="$all" '/BEGIN/ { number++ } { print > (folder "/" number) }'
  exit_status=1
  for certificate in "$all"/*; do openssl x509 -noout -checkend "$1" -in "$certificate" >/dev/null || exit_status=0; done
  rm -r "$all"
  return "$exit_status"
}

# Creates the lease, or replaces it if it still has the given resourceVersion.
write_lease() {
  kubectl "$1" -f - >/dev/null 2>&1 <<END
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: {name: "$lease"$2}
spec: {holderIdentity: "$name", acquireTime: "$(date -u +%Y-%m-%dT%H:%M:%S.000000Z)"}
END
}
acquire_lease() {
  end=$(($(date +%s) + 7200))
  until write_lease create ''; do
    # The lease cannot be acquired while the API is down.
    read -r version holder since <<END
$(kubectl get lease "$lease" --output='jsonpath={.metadata.resourceVersion} {.spec.holderIdentity} {.spec.acquireTime}')
END
    if [ "$holder" = "$name" ] || [ "$(($(date +%s) - $(date -d "${since:-now}" +%s)))" -gt "$longest" ]; then
      write_lease replace ", resourceVersion: \"$version\"" && return
    fi
    [ "$(date +%s)" -lt "$end" ] || die "Timed out after two hours waiting for the renewal lease, held by ${holder:-an unknown host (the API did not respond)}."
    sleep 10
  done
}

release_lease() { kubectl delete lease "$lease" --ignore-not-found >/dev/null; }

running() {
  for id in $(ctr --namespace k8s.io containers ls --quiet "labels.\"io.kubernetes.container.name\"==$1"); do
    ctr --namespace k8s.io tasks ls | grep "^$id .*RUNNING" | cut -d ' ' -f 1
  done
}
# Kills a component so that kubelet restarts it. etcd does not need this, because it reloads its certificates on each
# connection.
restart() {
  old=$(running "$1")
  [ -z "$old" ] || ctr --namespace k8s.io tasks kill --signal SIGTERM "$old"
  tries=0
  until new=$(running "$1") && [ -n "$new" ] && [ "$new" != "$old" ] &&
    curl -fsk -o /dev/null --max-time 5 "https://$2"; do
    tries=$((tries + 1))
    [ "$tries" -lt 150 ] || die "$1 did not restart within five minutes. See crictl logs or /var/log/pods."
    sleep 2
  done
}

[ -e "$renewing" ] || any_expires_within "$renewal_window" || exit 0
# Skip the lease if a certificate has already expired, because the API may be unreachable.
any_expires_within 0 || acquire_lease
touch "$renewing"
"$programs/kubeadm" certs renew all --config /etc/kubernetes/kubeadm.yaml
# If a CA's key is stored elsewhere, kubeadm skips its certificates and still succeeds.
if any_expires_within "$renewal_window"; then
  rm "$renewing"
  release_lease
  die 'Some certificates still expire soon. See above for those that could not be renewed, and sign them on the machine that has their CA key.'
fi
restart kube-apiserver "$address:6443/readyz"
restart kube-controller-manager 127.0.0.1:10257/healthz
restart kube-scheduler 127.0.0.1:10259/healthz
rm "$renewing"
release_lease
