#!/bin/sh
# Provides the pod network without a plugin: a bridge for this node's pods, and a route to the pods of every other node.
# The cluster assigns each node its range, and this script watches for changes.
set -eu
name='' pods=''
# shellcheck source=/dev/null
. /etc/kubernetes/node.conf
config=/etc/cni/net.d/10-rolecall.conflist
# Distinguishes our routes from others. Any unassigned number works.
protocol=87
columns='custom-columns=NAME:.metadata.name,PODS:.spec.podCIDR,ADDRESS:.status.addresses[?(@.type=="InternalIP")].address'
kubeconfig=/etc/kubernetes/kubelet.conf
# The last known routes, as commands for `ip -batch`.
saved=/run/kubernetes-pod-network.routes

write_cni_config() {
  desired=$(
    cat <<END
{"cniVersion": "0.4.0", "name": "pods", "plugins": [
  {"type": "bridge", "bridge": "cni0", "isDefaultGateway": true, "ipMasq": false, "hairpinMode": true,
   "ipam": {"type": "host-local", "ranges": [[{"subnet": "$1"}]]}},
  {"type": "portmap", "capabilities": {"portMappings": true}}]}
END
  )
  [ "$(cat "$config" 2>/dev/null)" != "$desired" ] || return 0
  mkdir -p "${config%/*}"
  printf '%s\n' "$desired" >"$config.part"
  mv "$config.part" "$config"
}

# Takes a node's name, pod range and address. A node that has just joined has no range yet.
update_node() {
  case "$2 $3" in *'<none>'*) return ;; esac
  if [ "$1" = "$name" ]; then
    write_cni_config "$2"
  else
    echo "route replace $2 via $3 protocol $protocol" >>"$saved"
    ip route replace "$2" via "$3" protocol "$protocol"
  fi
}

save_routes() {
  printf '%s\n' "$1" | awk -v name="$name" -v protocol="$protocol" \
    'NF && $1 != name && !/<none>/ { print "route replace", $2, "via", $3, "protocol", protocol }' >"$saved.part"
  mv "$saved.part" "$saved"
}

# Deletes the routes of nodes that have left, or whose addresses have changed.
delete_stale_routes() {
  ip route show protocol "$protocol" | while read -r subnet _ gateway _; do
    printf '%s\n' "$1" | grep -q " $subnet  *$gateway *$" || ip route del "$subnet" protocol "$protocol"
  done
}

# The kernel silently drops the routes of an interface that goes down or loses its address, as it does when
# systemd-networkd restarts. They can be added again as soon as the route to the local network is back.
restore_lost_routes() {
  ip -4 monitor route | while read -r event; do
    case $event in
      Deleted*) ;;
      *'proto kernel scope link'*) [ ! -s "$saved" ] || ip -force -batch "$saved" || : ;;
    esac
  done
}

# Hosts outside the cluster have no route to pods, so outgoing traffic gets the node's address. The comment identifies
# the rule on existing nodes.
rule() { iptables -w 10 -t nat "$1" POSTROUTING -s "$pods" ! -d "$pods" -m comment --comment 'pods to the world' -j MASQUERADE; }
rule -C 2>/dev/null || rule -A

# Docker drops forwarded packets by default if it was the first to enable forwarding. These rules go last, so they
# override only that policy.
accept() { iptables -w 10 "$1" FORWARD "$2" "$pods" -m comment --comment 'pod traffic' -j ACCEPT; }
if iptables -w 10 -S DOCKER-USER >/dev/null 2>&1 && iptables -w 10 -S FORWARD | grep -qx -e '-P FORWARD DROP'; then
  for side in -s -d; do accept -C "$side" 2>/dev/null || accept -A "$side"; done
fi

watch_nodes() {
  # Restarting the watch every minute restores routes that were deleted by other means.
  timeout 60 /opt/kubernetes/current/kubectl --kubeconfig="$kubeconfig" get nodes --no-headers --output "$columns" --watch |
    while read -r node subnet address _; do update_node "$node" "$subnet" "$address"; done
}

restore_lost_routes &
while :; do
  if nodes=$(/opt/kubernetes/current/kubectl --kubeconfig="$kubeconfig" --request-timeout=10s get nodes --no-headers --output "$columns"); then
    save_routes "$nodes"
    delete_stale_routes "$nodes"
    watch_nodes
  fi
  sleep 2
done
