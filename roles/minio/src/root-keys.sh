#!/bin/sh
# usage: root-keys rename           checks ROOT_USER as the name of a formed cluster's root account
#        root-keys restore FILE     checks the name in FILE, which is about to replace started-root
#        root-keys adopt DRIVE…     warns if the drives of a stopped server have access keys
# MinIO ties access keys to the account's name, so they lose all rights when it is renamed.
set -eu

name_in() {
  sed -n 's/^name=//p' "$1" 2>/dev/null || :
}

check_name() {
  # A new member has no name yet. The others check for it.
  [ -e /etc/minio/root-user ] || return 0
  [ "$1" != "$(cat /etc/minio/root-user)" ] || return 0
  # This takes back a name with which the server did not start.
  [ "$1" != "$(name_in /etc/minio/started-root)" ] || return 0
  # An empty name stands for the caller, and keeps the real one out of the process list.
  listing=$(timeout 20 /opt/mc/current/mc --config-dir /etc/minio/mc --json admin user svcacct list here '') ||
    die "Cannot rename MinIO's root account, because the server did not list the access keys that this would disable." \
      'Start it with the current root.user first.'
  keys=$(printf '%s\n' "$listing" | sed -n 's/.*"accessKey":"\([^"]*\)".*/\1/p' | paste -sd ' ')
  [ -z "$keys" ] ||
    die "Renaming MinIO's root account would disable its access keys: $keys. Keep root.user, or remove them first" \
      "(pass each to 'mc --config-dir /etc/minio/mc admin user svcacct rm here') and create them for a user in \`users\`."
}

# The drives show that keys exist, but not whose they are.
check_drives() {
  for drive in "$@"; do
    if [ -n "$(ls "$drive/.minio.sys/config/iam/service-accounts" 2>/dev/null)" ]; then
      echo 'warning: MinIO has access keys, and could not be asked whose they are. Those of root work only if root.user keeps its name. [code: root_access_keys_lost]'
      return
    fi
  done
}

task=$1
shift
case $task in
  rename) check_name "$ROOT_USER" ;;
  restore) check_name "$(name_in "$1")" ;;
  adopt) check_drives "$@" ;;
esac
