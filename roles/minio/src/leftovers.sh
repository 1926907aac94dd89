#!/bin/sh
# Prints the record of the last apply as KIND NAME lines. Omits leftovers that MinIO reports as gone.
set -eu
mc() { timeout 5 /opt/mc/current/mc --config-dir /etc/minio/mc --json "$@" </dev/null 2>&1; }

is_gone() {
  case $1 in
    user) mc admin user info here "$2" | grep -qE 'NoSuchUser|"userStatus":"disabled"' ;;
    anonymous) mc anonymous get "here/$2" | grep -qE 'NoSuchBucket|"permission":"(private|none)"' ;;
  esac
}

# A stopped server would make each query wait for its time limit.
responds=
if grep -q ' leftover$' /etc/minio/declared && mc ready here >/dev/null; then
  responds=yes
fi
while read -r kind name leftover; do
  if [ -z "$leftover" ] || [ -z "$responds" ] || ! is_gone "$kind" "$name"; then
    echo "$kind $name"
  fi
done </etc/minio/declared
