#!/bin/sh
# usage: kubernetes-test-pod TASK
# Verifies that this node can start a pod that reaches other nodes. A node is "Ready" even if it cannot.
#   run              starts and removes a static pod, which needs no scheduler and also runs on a cordoned node
#   passed, failed   succeed if that was the last result with the current configuration
#   forget           clears all results
set -eu
name='' pods=''
# shellcheck source=/dev/null
. /etc/kubernetes/node.conf
programs=/opt/kubernetes/current
containerd=/etc/containerd/config.toml
settings=/etc/kubernetes/kubelet.conf.d/50-rolecall.conf
result=/var/lib/kubelet/rolecall-test-pod
traffic=${0%/*}/kubernetes-pod-traffic
# Leaves time to pull the image.
limit=120

kubectl() { "$programs/kubectl" --kubeconfig=/etc/kubernetes/kubelet.conf --request-timeout=10s "$@"; }
configuration() { {
  cat "$containerd" "$settings"
  readlink "$programs"
} 2>/dev/null | sha256sum | cut -d ' ' -f 1; }
result_is() { [ -e "$result" ] && grep -qxF "$1 $(configuration)" "$result"; }
# Earlier passes are kept, because a rollback restores a configuration without running this script.
save() {
  current=$(configuration)
  {
    grep -s '^passed ' "$result" | grep -vF "$current" | tail -n 9
    echo "$1 $current"
  } >"$result.part"
  mv "$result.part" "$result"
}

# The site's settings override the cluster's.
manifests() {
  kubelet_config=$(cat /var/lib/kubelet/config.yaml "$settings") || return 1
  printf '%s\n' "$kubelet_config" | sed -n 's/^ *"\{0,1\}staticPodPath"\{0,1\}: *"\{0,1\}\([^",]*\).*/\1/p' | tail -n 1
}

# kubelet would evict another pod to make room for a static one.
is_full() {
  pod_capacity=$(kubectl get node "$name" --output 'jsonpath={.status.allocatable.pods}') &&
    present=$(kubectl get pods --all-namespaces --output name \
      --field-selector "spec.nodeName=$name,status.phase!=Succeeded,status.phase!=Failed") &&
    [ -n "$pod_capacity" ] && [ "$(printf '%s' "$present" | grep -c .)" -ge "$pod_capacity" ]
}

is_running() {
  id=$(ctr --namespace k8s.io containers ls --quiet \
    "labels.\"io.kubernetes.pod.name\"==\"$pod-$name\",labels.\"io.kubernetes.container.name\"==test" | head -n 1)
  [ -n "$id" ] && ctr --namespace k8s.io tasks ls | grep -q "^$id .*RUNNING"
}

# Prints the reason if a test is not possible right now.
reason_to_skip() {
  directory=$(manifests) || return 1
  if [ -z "$directory" ]; then echo "kubelet's staticPodPath is empty"; elif is_full; then echo 'the node is full'; else return 1; fi
}

run() {
  if reason=$(reason_to_skip); then
    echo "Not tested, because $reason."
    save skipped
    return
  fi
  directory=$(manifests)
  image=$(sed -n 's/^ *sandbox_image = "\(.*\)"$/\1/p' "$containerd")
  [ -n "$image" ] || die "$containerd does not set sandbox_image. Apply the site."
  # A network plugin may not be installed yet, so only the role's own pod network is tested.
  host_network=true
  [ -z "$pods" ] || host_network=false
  # Use a new name each time, so that an earlier test pod is not mistaken for this one.
  pod=rolecall-test-$(date +%s) manifest=$directory/rolecall-test.yaml
  trap 'rm -f "$manifest"' EXIT
  trap 'exit 1' INT TERM
  # kubeadm creates this directory only on control planes.
  mkdir -p "$directory"
  # kubelet ignores files whose names start with a dot.
  cat >"$directory/.rolecall-test" <<END
apiVersion: v1
kind: Pod
metadata: {name: $pod, namespace: kube-system}
spec:
  hostNetwork: $host_network
  terminationGracePeriodSeconds: 1
  containers: [{name: test, image: "$image", imagePullPolicy: IfNotPresent}]
END
  mv "$directory/.rolecall-test" "$manifest"
  end=$(($(date +%s) + limit))
  until is_running; do
    errors=$(journalctl --unit kubelet --since "-${limit}s" --output cat --no-pager | grep -F "$pod" | grep 'Error syncing pod') || :
    # kubelet retries about every 12 s. Three failed pulls are not a transient error.
    if [ "$(date +%s)" -ge "$end" ] || [ "$(printf %s "$errors" | grep -c 'failed to get sandbox image')" -ge 3 ]; then
      save failed
      printf '%s\n' "$errors" | tail -n 1 | cut -c 1-700 >&2
      die "Node $name could not start a pod with the image $image. Check \`pause\` in the site, and see: journalctl -u kubelet. A drained node stays cordoned until it can."
    fi
    sleep 2
  done
  "$traffic" test "$(ctr --namespace k8s.io tasks ls | awk -v id="$id" '$1 == id { print $2 }')"
  save passed
}

case ${1:-} in
  run) run ;;
  passed) { result_is passed && "$traffic" is-tested; } || { result_is skipped && reason_to_skip >/dev/null; } ;;
  failed) result_is failed ;;
  forget) rm -f "$result" ;;
  *) die 'usage: kubernetes-test-pod TASK' ;;
esac
