#!/bin/sh
# usage: kubernetes-verify-backup FILE MINOR
# Fails unless FILE is a complete backup of a cluster of version MINOR, such as v1.34.
set -eu
snapshot() { tar -xOf "$file" etcd.db; }
file=$1

tar -tf "$file" etcd.db version ca.crt ca.key sa.pub sa.key front-proxy-ca.crt front-proxy-ca.key etcd/ca.crt etcd/ca.key >/dev/null ||
  die 'The backup is incomplete, or is not a backup of a control plane.'
version=$(tar -xOf "$file" version)
[ "$version" = "$2" ] || die "The backup is from Kubernetes ${version#v}, not ${2#v}. Use a ${version#v} release in the site."
# etcd ends a snapshot with the SHA-256 of everything before it.
actual=$(snapshot | head -c -32 | sha256sum | cut -d ' ' -f 1)
expected=$(snapshot | tail -c 32 | od -An -v -tx1 | tr -d ' \n')
[ "$actual" = "$expected" ] || die 'The etcd snapshot in the backup is damaged: its checksum does not match.'
snapshot | grep -qaF /configmaps/kube-system/kubeadm-config ||
  die 'The backup is of an empty cluster: its etcd had started without its data. Choose an older backup (controller artifacts list).'
