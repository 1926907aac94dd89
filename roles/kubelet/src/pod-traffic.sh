#!/bin/sh
# usage: kubernetes-pod-traffic TASK
# Detects a firewall that drops the traffic of pods.
#   test PID     connects to another node from the network of the pod that runs this process
#   is-tested    succeeds unless a firewall filters forwarded packets, and has changed since the last test
set -eu
name='' address='' pods='' part=''
# shellcheck source=/dev/null
. /etc/kubernetes/node.conf
tested=/var/lib/kubelet/rolecall-tested-firewall

# Prints the rules that drop forwarded packets and, if there are any, the exceptions for pods.
firewall() {
  rules=$(
    iptables-save -t filter
    if command -v nft >/dev/null; then nft --stateless --terse list ruleset 2>/dev/null || :; fi
  )
  drops=$(printf '%s\n' "$rules" | sed -En '
    s/^(:FORWARD DROP).*/\1/p
    /^-A FORWARD .*-j (DROP|REJECT)/p
    /hook forward/,/^\s*\}/ { /\b(drop|reject)\b/p }')
  [ -n "$drops" ] || return 0
  printf '%s\n' "$drops"
  printf '%s\n' "$rules" | grep -F -e "$pods" -e cni0 | grep -i accept || :
}

# usage: connects ADDRESS:PORT [PREFIX…]
connects() {
  url=https://$1/healthz
  shift
  "$@" curl -sk -o /dev/null --noproxy '*' --max-time 5 "$url"
}

# Prints a port of another node that this host can reach, if there is one. Only such a connection is forwarded.
find_target() {
  if [ "$part" = control-plane ]; then
    selector='' port=10250
  else
    selector=node-role.kubernetes.io/control-plane port=6443
  fi
  addresses=$(/opt/kubernetes/current/kubectl --kubeconfig=/etc/kubernetes/kubelet.conf --request-timeout=10s \
    get nodes --selector="$selector" --field-selector="metadata.name!=$name" \
    --output 'jsonpath={.items[*].status.addresses[?(@.type=="InternalIP")].address}') || return 1
  for other in $(echo "$addresses" | tr ' ' '\n' | grep -v : | head -n 3); do
    if connects "$other:$port"; then
      echo "$other:$port"
      return
    fi
  done
}

# A new kubelet may restart the only API server.
await_target() {
  end=$(($(date +%s) + 120))
  until find_target; do
    [ "$(date +%s)" -lt "$end" ] || die "Pod traffic on $name could not be tested, because the API server is not responding."
    sleep 2
  done
}

# usage: is_blocked PID ADDRESS:PORT
is_blocked() {
  for _ in 1 2 3; do
    if connects "$2" nsenter --net --target "$1"; then return 1; fi
    sleep 2
  done
}

test_traffic() {
  rm -f "$tested"
  target=$(await_target)
  if [ -z "$target" ]; then
    [ -z "$(firewall)" ] || echo "warning: A firewall on $name filters forwarded packets. Pod traffic was not tested, because no other node responds. [code: check_skipped]"
  elif is_blocked "$1" "$target"; then
    die "Pods on $name cannot reach $target, although the host can. In the host's firewall, allow forwarding from and to $pods. With ufw: ufw route allow from $pods; ufw route allow to $pods"
  else
    firewall >"$tested"
  fi
  # This only warns, because a control plane may run no pod that needs the API.
  if [ "$part" = control-plane ] && is_blocked "$1" "$address:6443" && connects "$address:6443"; then
    echo "warning: Pods on $name, such as CoreDNS, cannot reach its API server. [hint: in its firewall, allow port 6443 from $pods] [code: pods_cannot_reach_api]"
  fi
}

is_tested() {
  current=$(firewall)
  if [ -z "$current" ] || [ "$current" = "$(cat "$tested" 2>/dev/null)" ]; then return 0; fi
  # The test is postponed until there is another node.
  target=$(find_target) && [ -z "$target" ]
}

# A network plugin manages its own rules.
[ -n "$pods" ] || exit 0
case ${1:-} in
  test) test_traffic "$2" ;;
  is-tested) is_tested ;;
  *) die 'usage: kubernetes-pod-traffic TASK' ;;
esac
