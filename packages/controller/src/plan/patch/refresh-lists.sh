#!/bin/sh
# Refreshes the package lists, and fails if any repository could not be fetched. By default apt only warns about an
# unreachable one. Records the time of a complete refresh for the fact `updates.lists`.
set -u
stamps=/var/lib/apt/periodic

if [ -e /etc/redhat-release ] && [ ! -e /etc/debian_version ]; then
  output=$(dnf --assumeyes --refresh '--setopt=*.skip_if_unavailable=False' makecache 2>&1) && exit 0
  printf '%s\n' "$output" | tail -n 1
  exit 1
fi

# apt's own timer may hold the lock on the lists for a moment.
for attempt in 1 2 3 4 5 6; do
  if output=$(apt-get update -q -o APT::Update::Error-Mode=any 2>&1); then
    mkdir -p "$stamps" && touch "$stamps/rolecall-update-stamp"
    exit 0
  fi
  case $output in
    *'Could not get lock'*) sleep "$((attempt * 2))" ;;
    *) break ;;
  esac
done
# The first error names the repository. The last one only reports that something failed.
printf '%s\n' "$output" | grep -m 1 '^E: ' || printf '%s\n' "$output" | tail -n 1
exit 1
