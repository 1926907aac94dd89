#!/bin/sh
# usage: live-settings VARIABLE… -- SENSITIVE_VARIABLE…
# Prints the running server's limit on open files, and these variables of its environment. Of the sensitive ones, it
# prints only whether they match DECLARED_VARIABLE.
set -eu
process=/proc/$(systemctl show --property MainPID --value minio)
if [ ! -r "$process/exe" ]; then
  echo 'MinIO is not running' >&2
  exit 1
fi
environment=$(tr '\0' '\n' <"$process/environ")

# MinIO silently ignores most unknown variables. Its binary spells out all others, except the variables of named targets.
is_known() {
  case ${1#MINIO_} in
    NOTIFY_* | AUDIT_* | LOGGER_* | LAMBDA_* | IDENTITY_* | POLICY_*) return 0 ;;
  esac
  LC_ALL=C grep -qaF "$1" "$process/exe"
}

awk '/^Max open files/ { print "openFiles\t" $5 }' "$process/limits"
is_sensitive=false
for name in "$@"; do
  if [ "$name" = -- ]; then
    is_sensitive=true
  elif $is_sensitive && is_known "$name"; then
    declared=$(printenv "DECLARED_$name" | sed "s/^/$name=/" | last_value "$name")
    state=overridden
    [ "$(effective "$environment" "$name")" != "$declared" ] || state=declared
    printf '%s\t%s\n' "$name" "$state"
  elif [ "$name" = MINIO_DNS_CACHE_TTL ] && grep -qa -e --dns-cache-ttl "$process/cmdline"; then
    printf '%s\toverridden\ta restart of minio without --dns-cache-ttl\n' "$name"
  elif is_known "$name"; then
    printf '%s\t%s\n' "$name" "$(effective "$environment" "$name")"
  else
    printf '%s\tignored\ta release that knows this name (check its spelling)\n' "$name"
  fi
done
