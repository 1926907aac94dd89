#!/bin/sh
# Runs before kubelet starts. kubelet exits if its CPU or memory manager finds the checkpoint of another policy, or of
# other reservations.
set -eu
record=/var/lib/kubelet/rolecall-reservations
reservations=$(awk '/^(  "|})/ { matters = /[Rr]eserved|evictionHard|ManagerPolicyOptions/ } matters' \
  /etc/kubernetes/kubelet.conf.d/50-rolecall.conf | tr -d ,)

# usage: reset_if_changed MANAGER
reset_if_changed() {
  checkpoint=/var/lib/kubelet/$1_manager_state
  [ -e "$checkpoint" ] || return 0
  if [ -e "$record" ] && [ "$reservations" != "$(cat "$record")" ]; then
    echo "Deleting $checkpoint, because the reserved resources change."
    rm "$checkpoint"
    return
  fi
  # A flag overrides the files.
  if grep -qs -e "--$1-manager-policy" /var/lib/kubelet/kubeadm-flags.env; then return 0; fi
  policy=$(grep -h "^[^#]*$1ManagerPolicy\\b" /var/lib/kubelet/config.yaml /etc/kubernetes/kubelet.conf.d/*.conf |
    sed -E "s/.*$1ManagerPolicy\\b\\W*(\\w*).*/\\1/" | tail -n 1)
  previous=$(sed -En 's/.*policyName\W*(\w+).*/\1/p' "$checkpoint")
  if [ -n "$previous" ] && ! echo "$previous" | grep -qixF "${policy:-none}"; then
    echo "Deleting $checkpoint, because the policy changes from $previous to ${policy:-none}."
    rm "$checkpoint"
  fi
}

reset_if_changed cpu
reset_if_changed memory
printf '%s\n' "$reservations" >"$record"
