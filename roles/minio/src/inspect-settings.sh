#!/bin/sh
# usage: inspect-settings DECLARED
# Identifies the encryption keys of this member's settings and of the DECLARED ones. Then prints the names of its settings.
set -eu

identify_key() {
  key=$(effective "$1" MINIO_KMS_SECRET_KEY)
  key_file=$(effective "$1" MINIO_KMS_SECRET_KEY_FILE)
  for path in "/run/secrets/$key_file" "$key_file"; do
    [ ! -f "$path" ] || key=$(cat "$path")
  done
  if [ -n "$key" ]; then
    printf %s "$key" | sha256sum | cut -d ' ' -f 1
  elif [ -n "$(effective "$1" MINIO_KMS_KES_ENDPOINT)$(effective "$1" MINIO_KMS_SERVER)" ]; then
    echo server
  else
    echo none
  fi
}

current=
[ ! -e /etc/minio/shared.env ] || current=$(cat /etc/minio/shared.env)
identify_key "$current"
identify_key "$1"
printf %s "$current" | cut -d = -f 1
