#!/bin/sh
# usage: kubernetes-node TASK    Every task is safe to repeat.
#   has-images FILE, load-images FILE    whether the container images of an archive are there; loads them
#   joined, join [TAINTS]   whether this host is a node of a cluster; makes it one, with these taints (JSON) from its first moment
#   has-labels, label LABEL...    whether the node has these labels, and none that were given it before; makes it so
#   has-taints, taint TAINT...    the same for taints
#   drain, undrain, is-open, has-room    see kubernetes-drain
#   leave [keep-etcd]       takes this host out of the cluster, and away what made it a node; it was drained before
#   healthy                 whether kubelet runs and the node is ready, or only lacks the cluster's network plugin
#   ready                   whether kubelet runs, the node is ready, and its last test pod did not fail
set -eu
name='' address='' endpoint='' tokens='' part='' pods='' ignore='none'
# shellcheck source=/dev/null
. /etc/kubernetes/node.conf
programs=/opt/kubernetes/current
# A node that somebody else set up is drained before it gets these: until then it has those of its packages.
[ -e "$programs" ] || programs=$(dirname "$(command -v kubectl || echo "$programs/kubectl")")
kubeconfig=/etc/kubernetes/kubelet.conf

die() { echo "$*" >&2; exit 1; }
kubectl() { "$programs/kubectl" --kubeconfig="$kubeconfig" --request-timeout=10s "$@"; }
images() { ctr --namespace k8s.io images "$@"; }
names_in() { tar -xOf "$1" manifest.json | grep -o '"RepoTags": *\[[^]]*\]' | sed 's/^"RepoTags": *//' | tr -d '[]" ' | tr ',' '\n'; }
# Asks every control plane until one answers: a token that lives for some minutes, and the checksum of the cluster's authority.
ask() {
  tls=/etc/kubernetes/join
  for url in $tokens; do
    curl -fsS --max-time 60 --cacert "$tls/ca.crt" --cert "$tls/node.crt" --key "$tls/node.key" "$url/$1" && return
  done
  die "no control plane gave a token: look at journalctl -u kubernetes-join there"
}

# A join that was cut off goes on: its own files would be in the way of kubeadm's checks. Those have found nothing of anybody else before.
joining=/etc/kubernetes/joining
join() {
  said=$(ask "$part")
  token=$(printf '%s\n' "$said" | sed -n 's/^token //p') hash=$(printf '%s\n' "$said" | sed -n 's/^authority //p')
  key=$(printf '%s\n' "$said" | sed -n 's/^key //p')
  [ -n "$token$hash" ] || die 'the control plane gave no token'
  [ "$part" = node ] || [ -n "$key" ] || die 'the control plane gave no key to what control planes have in common'
  # In memory, for root alone, and gone with this program: the token stands in no command line and on no disk.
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
    "$programs/kubeadm" join phase preflight --config "$config" --ignore-preflight-errors="$ignore"
    touch "$joining"
  fi
  "$programs/kubeadm" join --config "$config" --skip-phases=preflight
  rm "$joining"
}

# What the site gave the node stands in annotations of it, so that it can go again. What others gave it is left alone.
annotation() { kubectl get node "$name" --output "jsonpath={.metadata.annotations.rolecall/$1}"; }
# The names of labels, without their values.
names() { for word; do echo "${word%%=*}"; done | paste -sd ' ' -; }
has_labels() {
  [ "$(annotation labels)" = "$(names "$@")" ] &&
    [ -n "$(kubectl get nodes --field-selector "metadata.name=$name" --selector "$(echo "$*" | tr ' ' ',')" --output name)" ]
}
label() {
  had=$(annotation labels)
  for old in $had; do
    case " $(names "$@") " in *" $old "*) ;; *) kubectl label node "$name" "$old-" ;; esac
  done
  [ $# = 0 ] || kubectl label --overwrite node "$name" "$@"
  kubectl annotate --overwrite node "$name" "rolecall/labels=$(names "$@")"
}
has_taints() {
  there=$(kubectl get node "$name" --output 'jsonpath={range .spec.taints[*]}{.key}={.value}:{.effect}{"\n"}{end}')
  for word; do printf '%s\n' "$there" | sed 's/=:/:/' | grep -qxF -e "$word" || return 1; done
  [ "$(annotation tainted)" = "$*" ]
}
# No node may change its own taints: it says which it wants, and a control plane does it.
taint() {
  kubectl annotate --overwrite node "$name" "rolecall/taints=$*"
  if [ "$part" = control-plane ]; then
    /usr/local/lib/rolecall/kubernetes-control-plane taint "$name"
  else
    ask "taints/$name"
  fi
}

# The API server keeps calling a node ready for 50 s after its kubelet has died, so ask kubelet first. Any HTTP reply counts.
read_readiness() {
  case $address in *:*) own=[$address] ;; *) own=$address ;; esac
  curl -sk -o /dev/null --noproxy '*' --max-time 3 "https://$own:10250/healthz" ||
    die "kubelet on $name is not running. See: journalctl -u kubelet"
  state=$(kubectl get node "$name" --output 'jsonpath={range .status.conditions[?(@.type=="Ready")]}{.status} {.message}{end}')
}
require_ready() { case $state in 'True '*) ;; *) die "Node $name is not ready: ${state#* }" ;; esac; }

leave() {
  # First, so that a reboot cannot register the node again.
  systemctl disable --now kubelet
  # A control plane would ask its own API, which has stopped, so another one deletes its node.
  [ "$part" = control-plane ] || [ ! -s "$kubeconfig" ] || kubectl delete node "$name" --ignore-not-found
  ! systemctl cat kubernetes-pod-network >/dev/null 2>&1 || systemctl disable --now kubernetes-pod-network
  "$programs/kubeadm" reset --force ${1:+--skip-phases=remove-etcd-member} --cri-socket unix:///run/containerd/containerd.sock
  rm -f /etc/cni/net.d/10-rolecall.conflist
  ip link delete cni0 2>/dev/null || :
  ip route flush protocol 87 || :
}

# Which archive was loaded last: another one may have other images by the same names.
loaded() { cat "$(dirname "$(dirname "$1")")/loaded" 2>/dev/null || :; }
load() {
  # A package that was removed once does not start its service when it comes back.
  systemctl start containerd
  images import "$1"
  # Where nothing can be pulled, kubelet must not clear away what it does not use at the moment.
  names_in "$1" | while read -r image; do images label "$image" io.cri-containerd.pinned=pinned >/dev/null || :; done
  realpath "$1" >"$(dirname "$(dirname "$1")")/loaded"
}

case ${1:-} in
  has-images)
    [ "$(loaded "$2")" = "$(realpath "$2")" ] || exit 1
    there=$(images ls -q)
    names_in "$2" | while read -r image; do
      printf '%s\n' "$there" | grep -qxF -e "$image" -e "docker.io/$image" -e "docker.io/library/$image" || exit 1
    done
    ;;
  load-images) load "$2" ;;
  joined)
    [ ! -e "$joining" ] && [ -s "$kubeconfig" ] && [ -s /var/lib/kubelet/config.yaml ] &&
      { [ "$part" = node ] || [ -s /etc/kubernetes/manifests/kube-apiserver.yaml ]; }
    ;;
  join) join "${2:-}" ;;
  has-labels) shift; has_labels "$@" ;;
  label) shift; label "$@" ;;
  has-taints) shift; has_taints "$@" ;;
  taint) shift; taint "$@" ;;
  drain | undrain | is-open | has-room) exec "${0%/*}/kubernetes-drain" "$@" ;;
  leave) leave "${2:-}" ;;
  healthy)
    read_readiness
    # The plugin can only be installed once the cluster is there.
    case $pods:$state in :*NetworkPluginNotReady*) ;; *) require_ready ;; esac
    ;;
  ready)
    read_readiness
    require_ready
    ! "${0%/*}/kubernetes-test-pod" failed || die "Node $name could not start a test pod. See: journalctl -u kubelet"
    ;;
  *) die "usage: kubernetes-node TASK" ;;
esac
