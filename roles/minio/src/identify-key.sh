# shellcheck shell=sh
set -eu

# usage: identify_key SETTINGS    Prints `none`, `server`, or the hash of a static key.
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
# A record only applies to the settings that it was made with, because a rollback may have restored others.
key_source=$(printf '%s\n' "$current" | grep -E '^MINIO_(KMS_SECRET_KEY|CONFIG_ENV_FILE)' | sha256sum | cut -d ' ' -f 1)
recorded_key=
[ ! -e /etc/minio/kms-key-hash ] || recorded_key=$(sed -n "s/^$key_source //p" /etc/minio/kms-key-hash)

# The record comes first, because the key's file may have been overwritten since.
key_in_use() {
  if [ "${recorded_key:-none}" = none ]; then identify_key "$current"; else echo "$recorded_key"; fi
}
