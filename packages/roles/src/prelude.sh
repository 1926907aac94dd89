# shellcheck shell=sh
die() {
  printf '%s\n' "$*" >&2
  exit 1
}
