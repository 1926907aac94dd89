#!/bin/sh
# usage: root-keys DRIVE…
# Fails if ROOT_USER renames a root account that has access keys. MinIO ties them to the name, so they would lose all rights.
set -eu
current=$(cat /etc/minio/root-user 2>/dev/null) || current=
[ "$current" != "$ROOT_USER" ] || exit 0

# An empty name stands for the caller, and keeps the real one out of the process list.
if listing=$(timeout 20 /opt/mc/current/mc --config-dir /etc/minio/mc --json admin user svcacct list here '' 2>/dev/null); then
  keys=$(printf '%s\n' "$listing" | sed -n 's/.*"accessKey":"\([^"]*\)".*/\1/p' | paste -sd ' ')
  [ -n "$keys" ] || exit 0
  echo "Renaming MinIO's root account would disable its access keys: $keys. Keep root.user, or remove them first" \
    "(mc admin user svcacct rm here KEY) and create them for a user in \`users\`." >&2
  exit 1
fi

# The server is stopped during a take-over or a repair. Its drives show that keys exist, but not whose they are.
for drive in "$@"; do
  if [ -n "$(ls "$drive/.minio.sys/config/iam/service-accounts" 2>/dev/null)" ]; then
    echo 'warning: MinIO has access keys, and could not be asked whose they are. Those of root work only if root.user keeps its name.'
    break
  fi
done
