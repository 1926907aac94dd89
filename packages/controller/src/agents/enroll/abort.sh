#!/bin/sh
# shellcheck disable=SC2154 # The main script sets the prefix.
abort() {
  printf '%s%s\n' "$error_prefix" "$*" >&2
  exit 1
}
