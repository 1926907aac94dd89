#!/bin/sh
# usage: kms-key check          fails if SETTINGS have another key than the one in use
#        kms-key record         saves the hash of the current key
#        kms-key is-recorded
# shellcheck disable=SC2154 # identify-key.sh comes first.
set -eu

case $1 in
  check)
    used=$(key_in_use)
    if [ "$used" != none ] && [ "$used" != "$(identify_key "$SETTINGS")" ]; then
      echo 'The KMS key has changed in its file or secret, so MinIO could not read its encrypted data.' \
        'Put the key back, or set allowKeyChange: true.' >&2
      exit 1
    fi
    ;;
  record)
    umask 077
    hash=$(identify_key "$current")
    echo "$key_source $hash" >/etc/minio/kms-key-hash
    [ -z "$recorded_key" ] || echo 'warning: the KMS key has changed in its file, and MinIO reads it only when it starts [code: kms_key_changed]'
    ;;
  is-recorded) [ "$recorded_key" = "$(identify_key "$current")" ] ;;
esac
