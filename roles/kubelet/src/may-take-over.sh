#!/bin/sh
# usage: may-take-over package|archive    The source of containerd. An archive replaces its command line.
# Checks that replacing the configuration of containerd and kubelet loses neither data nor flags. Read-only.
set -eu

# The dump includes imported files.
config=$({ containerd config dump || cat /etc/containerd/config.toml; } 2>/dev/null) || :
root=$(printf '%s\n' "$config" | sed -En "/^\\s*\\[/q; s/^\\s*root\\s*=\\s*[\"']([^\"']+).*/\\1/p")
process=$(systemctl show --property=MainPID --value containerd) || :
flag=$(tr '\0' '\n' 2>/dev/null <"/proc/$process/cmdline" | sed -En '/^--?root$/ { n; p; }; s/^--?root=//p' | tail -n 1)
# A stopped containerd has the flag only in its unit.
[ -n "$flag" ] || flag=$(systemctl show --property=ExecStart --value containerd | sed -En 's/.* --?root[= ]([^ ]+).*/\1/p')
if [ -n "$flag" ]; then
  # The flag overrides the file, so the directory stays in use unless the role is about to drop the flag.
  root=
  if [ "${1:-}" = archive ] && [ ! -e /etc/systemd/system/containerd.service.d/rolecall.conf ]; then root=$flag; fi
fi
if [ -d "$root" ] && [ "$(stat -Lc %d:%i "$root")" != "$(stat -Lc %d:%i /var/lib/containerd 2>/dev/null)" ]; then
  echo "containerd has its images and containers in $root, which the role would abandon. Bind-mount that directory on /var/lib/containerd, also in /etc/fstab." >&2
  exit 1
fi

flags_in() { grep -shav '^#' "$@" | tr '\0' ' ' | grep -oP '(?<![\w-])--[a-z0-9-]+' | sort -u; }

[ ! -e /etc/systemd/system/kubelet.service.d/rolecall.conf ] || exit 0
process=$(systemctl show --property=MainPID --value kubelet)
kept=$(
  flags_in /var/lib/kubelet/kubeadm-flags.env
  printf '%s\n' --bootstrap-kubeconfig --kubeconfig --config --config-dir --node-ip
)
lost=$(flags_in "/proc/$process/cmdline" /etc/default/kubelet /etc/sysconfig/kubelet | grep -vxF -e "$kept" | paste -sd ' ')
if [ -n "$lost" ]; then
  echo "kubelet would lose the flags $lost, because the role replaces its command line. Add them to /var/lib/kubelet/kubeadm-flags.env, or remove them and restart kubelet." >&2
  exit 1
fi
