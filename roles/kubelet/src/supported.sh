#!/bin/sh
# usage: sh VERSION PACKAGE ARCHIVE CGROUP_V1 IGNORED
# Checks that Kubernetes VERSION can run on this host. Read-only.
#   PACKAGE     the containerd package that the site chose, or empty
#   ARCHIVE     the version of the site's containerd archive, or empty
#   CGROUP_V1   "allowed" if the site lets kubelet start with cgroup v1
#   IGNORED     the kubeadm checks that may fail, separated by commas
set -eu
version=$1 package=$2 archive=$3 cgroup_v1=$4 ignored=$5
export LC_ALL=C
minor_of() { printf '%s\n' "$1" | cut -d . -f 2; }
is_ignored() { echo ",$ignored," | grep -qiF -e ",$1," -e ,all,; }
minor=$(minor_of "$version")

if [ -z "$package" ] && [ -n "$(installed_version containerd.io)" ]; then
  die "Docker's containerd.io is installed, and the package containerd would replace it and remove Docker. To use it for Kubernetes, set containerd: { package: 'containerd.io' }."
fi
if [ -z "$archive" ] && [ -e /etc/systemd/system/containerd.service.d/rolecall.conf ]; then
  die "containerd runs from an archive, and the package's older version may not read its data. Set containerd.release again. To go back anyway, drain the node, delete /etc/systemd/system/containerd.service.d/rolecall.conf, and reboot."
fi
# Packages are installed on all nodes at once and without a drain, so they must not replace a runtime that is in use.
case ${package:-containerd} in containerd) other=containerd.io ;; *) other=containerd ;; esac
if [ -n "$(installed_version "$other")" ] && systemctl --quiet is-active kubelet 2>/dev/null; then
  die "${package:-containerd} would replace $other under running pods. Drain this node, stop kubelet on it, and apply with --limit."
fi
previous=$(readlink /opt/kubernetes-containerd/current) || previous=$(installed_version "${package:-containerd}")
previous=$(printf '%s\n' "${previous#*:}" | cut -d . -f 1,2)
if [ -n "$archive" ] && [ -n "$previous" ] && is_older "${archive#v}" "${previous#v}~"; then
  die "containerd $archive may not read the data of version $previous, which this host has. Set containerd.release to $previous or later."
fi

runtime=$archive
[ -n "$runtime" ] || runtime=$(installed_version "${package:-containerd}")
[ -n "$runtime" ] || runtime=$(candidate_version "${package:-containerd}")
# kubelet needs version 1 of the CRI. From 1.38, it also needs the call RuntimeConfig.
required=1.6
[ "$minor" -lt 38 ] || is_ignored ContainerRuntimeVersion || required=2.0
# A host without package lists has no candidate. This check runs again after the package is installed.
if [ -n "$runtime" ] && is_older "${runtime#*:}" "$required~"; then
  die "Kubernetes $version needs containerd $required or later, but this host would run $runtime. Set containerd.release to a newer upstream archive."
fi

if [ "$minor" -ge 35 ] && [ "$(stat --file-system --format %T /sys/fs/cgroup)" != cgroup2fs ]; then
  { [ "$cgroup_v1" = allowed ] && is_ignored SystemVerification; } ||
    die "kubelet $version does not start on a host with cgroup v1. Boot with systemd.unified_cgroup_hierarchy=1, or set settings: { failCgroupV1: false } and ignoreChecks: ['SystemVerification']."
fi

# Each version of kubeadm migrates only the configuration of the previous one.
[ -e /etc/kubernetes/kubelet.conf ] || exit 0
kubelet=/opt/kubernetes/current/kubelet
[ -e "$kubelet" ] || kubelet=$(command -v kubelet) || exit 0
current=$("$kubelet" --version | sed -n 's/^Kubernetes v//p')
[ -n "$current" ] || die "$kubelet --version did not print a version."
# The link to the release switches before the migration, whose record stays empty until it succeeds.
upgraded=/var/lib/kubelet/rolecall-upgraded
if [ -e "$upgraded" ] && [ ! -s "$upgraded" ] && [ "$minor" -gt "$(minor_of "$current")" ]; then
  die "This node's upgrade to Kubernetes $current did not finish. Apply that release again first."
fi
next=$(($(minor_of "$current") + 1))
[ "$minor" -le "$next" ] || die "This node runs Kubernetes $current, and cannot skip a minor version to $version. Apply a 1.$next release to it first."
