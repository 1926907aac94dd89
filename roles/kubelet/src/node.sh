#!/bin/sh
# usage: kubernetes-node TASK
# Every task is idempotent.
#   has-images FILE, load-images FILE    checks that an archive's container images are loaded; loads them
#   joined, join [TAINTS]   checks that this host is a node; joins it, with these taints (JSON) from the start
#   upgrade VERSION         migrates a worker's configuration to the installed release
#   has-labels, label LABEL...    checks that the node has exactly these managed labels; sets them
#   has-taints, taint TAINT...    the same for taints
#   drain, drain-if-possible, undrain, is-open, has-room    see kubernetes-drain
#   clear-pod-network       deletes the pod network of an earlier cluster
#   leave [keep-etcd]       removes this drained host from the cluster and resets it
#   healthy                 checks that kubelet runs and the node is ready, or only lacks the network plugin
#   ready                   checks that kubelet runs, the node is ready, and its last test pod did not fail;
#                           passes with a warning while the cluster has no network plugin
set -eu
# The sync of uutils flushes every disk and ignores write errors.
if command -v gnusync >/dev/null; then sync() { gnusync "$@"; }; fi
name='' address='' endpoint='' tokens='' part='' pods='' ignore='none'
# shellcheck source=/dev/null
. /etc/kubernetes/node.conf
programs=/opt/kubernetes/current
# A node that is being adopted is drained before it gets the release, so use its packaged binaries.
[ -e "$programs" ] || programs=$(dirname "$(command -v kubectl || echo "$programs/kubectl")")
kubeconfig=/etc/kubernetes/kubelet.conf
# Records the version of kubeadm that wrote kubelet's configuration.
upgraded=/var/lib/kubelet/rolecall-upgraded

kubectl() { "$programs/kubectl" --kubeconfig="$kubeconfig" --request-timeout=10s "$@"; }
images() { ctr --namespace k8s.io images "$@"; }
names_in() { tar -xOf "$1" manifest.json | grep -o '"RepoTags": *\[[^]]*\]' | sed 's/^"RepoTags": *//' | tr -d '[]" ' | tr ',' '\n'; }
# Tries each control plane until one responds. For a join, the reply has a short-lived token and the hash of the
# cluster's CA.
request() {
  tls=/etc/kubernetes/join
  for url in $tokens; do
    curl -fsS --max-time 60 --cacert "$tls/ca.crt" --cert "$tls/node.crt" --key "$tls/node.key" "$url/$1" && return
  done
  die "Could not get a join token from any control plane. See journalctl -u kubernetes-join on them."
}

# `kubeadm reset` leaves the bridge with its address. A node that joins again gets another pod range, and could then
# start no pods. A bridge that this role did not configure is left alone.
clear_stale_pod_network() { [ ! -e /etc/cni/net.d/10-rolecall.conflist ] || clear_pod_network; }
clear_pod_network() {
  rm -f /etc/cni/net.d/10-rolecall.conflist
  ip link delete cni0 2>/dev/null || :
  ip route flush protocol 87 || :
}

# Marks a join in progress. A resumed join skips kubeadm's preflight checks, which passed before and would now fail on
# its files.
joining=/etc/kubernetes/joining
join() {
  response=$(request "$part")
  token=$(printf '%s\n' "$response" | sed -n 's/^token //p') hash=$(printf '%s\n' "$response" | sed -n 's/^authority //p')
  key=$(printf '%s\n' "$response" | sed -n 's/^key //p')
  [ -n "$token$hash" ] || die 'The control plane did not return a join token.'
  [ "$part" = node ] || [ -n "$key" ] || die 'The control plane did not return a certificate key.'
  # Keep the token off the command line and off the disk: the file is on tmpfs, readable only by root, and deleted on
  # exit.
  umask 077
  config=$(mktemp /run/kubernetes-join.XXXXXX)
  trap 'rm -f "$config"' EXIT
  cat >"$config" <<END
apiVersion: kubeadm.k8s.io/v1beta4
kind: JoinConfiguration
discovery: {bootstrapToken: {apiServerEndpoint: "$endpoint", token: "$token", caCertHashes: ["$hash"]}}
nodeRegistration: {name: "$name", criSocket: "unix:///run/containerd/containerd.sock"${1:+, taints: $1}}
END
  [ -z "$key" ] || cat >>"$config" <<END
controlPlane: {certificateKey: "$key", localAPIEndpoint: {advertiseAddress: "$address"}}
END
  if [ ! -e "$joining" ]; then
    # kubeadm would reject any file in etcd's directory, even lost+found. It accepts no name next to "all".
    case "$part $ignore" in
      node\ * | *\ [Aa][Ll][Ll]) ;;
      *) [ -e /var/lib/etcd/member ] || ignore=$ignore,DirAvailable--var-lib-etcd ;;
    esac
    "$programs/kubeadm" join phase preflight --config "$config" --ignore-preflight-errors="$ignore"
    clear_stale_pod_network
    touch "$joining"
  fi
  "$programs/kubeadm" join --config "$config" --skip-phases=preflight
  basename "$(realpath "$programs")" >"$upgraded"
  rm "$joining"
}

upgrade() {
  # Without a record, the guard also fails if the API is unreachable, which is no reason to replace the configuration.
  if [ ! -e "$upgraded" ]; then
    reported=$(kubectl get node "$name" --output 'jsonpath={.status.nodeInfo.kubeletVersion}') ||
      die "Could not query the API server for the version of node $name."
    [ "${reported%%[-+]*}" != "v$1" ] || {
      echo "$1" >"$upgraded"
      return
    }
  fi
  # Empty the record first, so that an interrupted upgrade is repeated.
  : >"$upgraded"
  sync "$upgraded"
  "$programs/kubeadm" upgrade node --ignore-preflight-errors="$ignore"
  echo "$1" >"$upgraded"
}

# Annotations record which labels and taints the site set, so that they can be removed later. Others are left alone.
annotation() { kubectl get node "$name" --output "jsonpath={.metadata.annotations.rolecall/$1}"; }
# A new kubelet may restart the control plane's pods, so the API server can be down for a while after an upgrade.
await_api() {
  end=$(($(date +%s) + 120))
  until problem=$(kubectl get node "$name" --output name 2>&1); do
    [ "$(date +%s)" -lt "$end" ] || die "Could not read node $name from the API server within two minutes: $problem"
    sleep 2
  done
}
# Prints the label names without their values.
label_names() { for word; do echo "${word%%=*}"; done | paste -sd ' ' -; }
has_labels() {
  [ "$(annotation labels)" = "$(label_names "$@")" ] &&
    [ -n "$(kubectl get nodes --field-selector "metadata.name=$name" --selector "$(echo "$*" | tr ' ' ',')" --output name)" ]
}
label() {
  await_api
  previous_labels=$(annotation labels)
  for old in $previous_labels; do
    case " $(label_names "$@") " in *" $old "*) ;; *) kubectl label node "$name" "$old-" ;; esac
  done
  [ $# = 0 ] || kubectl label --overwrite node "$name" "$@"
  kubectl annotate --overwrite node "$name" "rolecall/labels=$(label_names "$@")"
}
has_taints() {
  existing=$(kubectl get node "$name" --output 'jsonpath={range .spec.taints[*]}{.key}={.value}:{.effect}{"\n"}{end}')
  for word; do printf '%s\n' "$existing" | sed 's/=:/:/' | grep -qxF -e "$word" || return 1; done
  [ "$(annotation tainted)" = "$*" ]
}
# A node may not change its own taints, so it requests them in an annotation and a control plane applies them.
taint() {
  await_api
  kubectl annotate --overwrite node "$name" "rolecall/taints=$*"
  if [ "$part" = control-plane ]; then
    /usr/local/lib/rolecall/kubernetes-control-plane taint "$name"
  else
    request "taints/$name"
  fi
}

# The API server keeps reporting a node as ready for 50 s after its kubelet has died, so check kubelet first. Any HTTP
# reply counts.
read_readiness() {
  case $address in *:*) own=[$address] ;; *) own=$address ;; esac
  curl -sk -o /dev/null --noproxy '*' --max-time 3 "https://$own:10250/healthz" ||
    die "kubelet on $name is not running. See: journalctl -u kubelet"
  state=$(kubectl get node "$name" --output 'jsonpath={range .status.conditions[?(@.type=="Ready")]}{.status} {.message}{end}')
}
require_ready() { case $state in 'True '*) ;; *) die "Node $name is not ready: ${state#* }" ;; esac }
lacks_plugin() { case $pods:$state in :*NetworkPluginNotReady*) ;; *) return 1 ;; esac }
# Once any node is ready, the cluster has a plugin, and a node without it is not serving.
no_node_is_ready() {
  all=$(kubectl get nodes --output 'jsonpath={.items[*].status.conditions[?(@.type=="Ready")].status}') || return 1
  case $all in *True*) return 1 ;; esac
}

leave() {
  # Do this first, so that a reboot cannot register the node again.
  systemctl disable --now kubelet
  # A control plane would use its own API server, which has stopped, so another control plane deletes its node.
  [ "$part" = control-plane ] || [ ! -s "$kubeconfig" ] || kubectl delete node "$name" --ignore-not-found
  ! systemctl cat kubernetes-pod-network >/dev/null 2>&1 || systemctl disable --now kubernetes-pod-network
  "$programs/kubeadm" reset --force ${1:+--skip-phases=remove-etcd-member} --cri-socket unix:///run/containerd/containerd.sock
  clear_pod_network
}

# Prints the archive that was loaded last. Another archive may have different images with the same names.
last_loaded_archive() { cat "$(dirname "$(dirname "$1")")/loaded" 2>/dev/null || :; }
load() {
  # A package that was removed earlier does not start its service when it is reinstalled.
  systemctl start containerd
  images import "$1"
  # Pin the images so that kubelet does not garbage-collect them, since they may be impossible to pull. containerd
  # completes short names on import.
  existing=$(images ls -q)
  names_in "$1" | while read -r image; do
    for full in $(printf '%s\n' "$existing" | grep -xF -e "$image" -e "docker.io/$image" -e "docker.io/library/$image"); do
      images label "$full" io.cri-containerd.pinned=pinned >/dev/null
    done
  done
  realpath "$1" >"$(dirname "$(dirname "$1")")/loaded"
}

case ${1:-} in
  has-images)
    [ "$(last_loaded_archive "$2")" = "$(realpath "$2")" ] || exit 1
    existing=$(images ls -q)
    names_in "$2" | while read -r image; do
      printf '%s\n' "$existing" | grep -qxF -e "$image" -e "docker.io/$image" -e "docker.io/library/$image" || exit 1
    done
    ;;
  load-images) load "$2" ;;
  joined)
    [ ! -e "$joining" ] && [ -s "$kubeconfig" ] && [ -s /var/lib/kubelet/config.yaml ] &&
      { [ "$part" = node ] || [ -s /etc/kubernetes/manifests/kube-apiserver.yaml ]; }
    ;;
  join) join "${2:-}" ;;
  upgrade) upgrade "$2" ;;
  has-labels)
    shift
    has_labels "$@"
    ;;
  label)
    shift
    label "$@"
    ;;
  has-taints)
    shift
    has_taints "$@"
    ;;
  taint)
    shift
    taint "$@"
    ;;
  drain | drain-if-possible | undrain | is-open | has-room) exec "${0%/*}/kubernetes-drain" "$@" ;;
  clear-pod-network) clear_stale_pod_network ;;
  leave) leave "${2:-}" ;;
  healthy)
    read_readiness
    # The network plugin can only be installed once the cluster exists.
    lacks_plugin || require_ready
    ;;
  ready)
    read_readiness
    if lacks_plugin && no_node_is_ready; then
      echo "The cluster has no network plugin yet, so its nodes are not ready [code: no_network_plugin]"
    else
      require_ready
    fi
    ! "${0%/*}/kubernetes-test-pod" failed || die "Node $name could not start a test pod. See: journalctl -u kubelet"
    ;;
  *) die "usage: kubernetes-node TASK" ;;
esac
