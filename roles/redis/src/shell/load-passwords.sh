#!/bin/sh
# Gives the running server and sentinel the passwords in the ACL file. ACL LOAD would disconnect clients.
# The variables come from the settings file. TLS options and ACL rules are word-split on purpose.
# shellcheck disable=SC1090,SC2086,SC2154
set -euf
. "/usr/local/lib/rolecall/$engine-member.conf"
REDISCLI_AUTH=$(sed -n 's/^user default on >\([^ ]*\).*/\1/p' "/etc/$engine/users.acl")
export REDISCLI_AUTH

# usage: send PORT COMMAND SECRET_ARGUMENTS. Standard input keeps the secrets out of the process list.
send() {
  reply=$(printf '%s %s\n' "$2" "$3" | timeout 30 "$engine-cli" $tls -p "$1" 2>&1) || true
  [ "$reply" = OK ] || die "$2 failed on port $1: ${reply:-no response}"
}

while read -r _ user rules; do
  hashes=
  for rule in $rules; do
    case $rule in '>'*) hashes="$hashes #$(printf %s "${rule#>}" | sha256sum | cut -c 1-64)" ;; esac
  done
  send "$port" "ACL SETUSER $user resetpass" "$hashes"
  send "$sentinel_port" "ACL SETUSER $user resetpass" "$hashes"
done <"/etc/$engine/users.acl"

send "$port" 'CONFIG SET masterauth' "$REDISCLI_AUTH"
send "$sentinel_port" 'SENTINEL SET main auth-pass' "$REDISCLI_AUTH"
send "$sentinel_port" 'SENTINEL CONFIG SET sentinel-pass' "$REDISCLI_AUTH"
