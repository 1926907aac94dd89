#!/bin/sh
# shellcheck disable=SC2154 # The main script sets $settings.

# Exports the proxy that the agent uses, for curl.
export_saved_proxy() {
  if [ -z "${https_proxy:-${HTTPS_PROXY:-}}" ] && [ -f "$settings/proxy.env" ]; then
    while IFS= read -r line || [ -n "$line" ]; do
      case $line in https_proxy=* | http_proxy=* | no_proxy=*) export "${line?}" ;; esac
    done <"$settings/proxy.env"
  fi
}
