# shellcheck shell=sh
# usage: last_value NAME    Reads NAME=VALUE lines.
last_value() {
  sed -nE "s/^\s*(export +)?$1\s*=\s*//p" | sed -nE "s/\s+$//; s/^([\"'])(.*)\1$/\2/; \$p"
}

# usage: effective ENVIRONMENT NAME
# Prints the value that MinIO uses. Its own environment file takes precedence.
effective() {
  own_file=$(printf '%s\n' "$1" | last_value MINIO_CONFIG_ENV_FILE)
  [ -e "$own_file" ] || own_file=/dev/null
  printf '%s\n' "$1" | cat - "$own_file" | last_value "$2"
}
