#!/bin/sh
# Gives the server access to S3 repositories.
# usage: elasticsearch-s3 TASK
#   has-keys, store-keys      for the credentials in CLIENT, ACCESS_KEY and SECRET_KEY
#   has-trust, store-trust    for the PEM certificates in AUTHORITIES
# shellcheck disable=SC2154 # member.conf defines the variables.
set -eu
# The install of uutils cannot overwrite a file from a pipe, and can lose data after a write error.
if command -v gnuinstall >/dev/null; then install() { gnuinstall "$@"; }; fi
# shellcheck source=/dev/null
. /etc/elasticsearch/member.conf
config=${keystore%/*}
trust=$config/s3-trust.jks
java_home=${ES_JAVA_HOME:-${OPENSEARCH_JAVA_HOME:-${JAVA_HOME:-$home/jdk}}}

digest() { printf '%s\n' "$@" | sha256sum; }
stamp() (umask 077 && printf '%s\n' "$2" >"$1")
has_module() { [ -d "$home/modules/repository-s3" ] || [ -d "$home/plugins/repository-s3" ]; }
keys_digest() { digest "$ACCESS_KEY" "$SECRET_KEY"; }
trust_digest() { digest "$AUTHORITIES" "$(sha256sum <"$java_home/lib/security/cacerts" 2>/dev/null || :)"; }

# The keystore tool replaces the file, and refuses to if that would change its owner.
add_key() {
  before=$(stat -c %u:%g "$keystore")
  chown "$(id -u)" "$keystore"
  status=0
  printf %s "$2" | "$keystore_program" add --stdin --force "s3.client.$CLIENT.$1" || status=$?
  chown "$before" "$keystore"
  chmod 660 "$keystore"
  return "$status"
}

store_keys() {
  # Without the module, the server rejects these settings and does not start.
  has_module || die "$home has no repository-s3, which the S3 repository $CLIENT needs: add it to the role's plugins"
  add_key access_key "$ACCESS_KEY"
  add_key secret_key "$SECRET_KEY"
  stamp "$config/s3-$CLIENT.stored" "$(keys_digest)"
}

# Java's own authorities stay trusted. A JKS file can be read without its password.
store_trust() {
  work=$(mktemp -d)
  trap 'rm -rf "$work"' EXIT
  own=$java_home/lib/security/cacerts
  [ -e "$own" ] || own=$java_home/jre/lib/security/cacerts
  "$java_home/bin/keytool" -importkeystore -noprompt -srckeystore "$own" -srcstorepass changeit \
    -destkeystore "$work/trust" -deststoretype JKS -deststorepass changeit >"$work/log" 2>&1 ||
    die "cannot read the certificates in $own: $(tail -n 3 "$work/log")"
  printf '%s\n' "$AUTHORITIES" | awk -v work="$work" '/BEGIN CERTIFICATE/ { n++ } n { print >(work "/" n ".pem") }'
  [ -e "$work/1.pem" ] || die "the authority of an S3 repository must contain PEM certificates"
  for pem in "$work"/*.pem; do
    "$java_home/bin/keytool" -importcert -noprompt -alias "rolecall-${pem##*/}" -file "$pem" \
      -keystore "$work/trust" -storepass changeit
  done
  install -m 644 "$work/trust" "$trust"
  stamp "$trust.stored" "$(trust_digest)"
}

case "$1" in
  has-keys) has_module && [ "$(cat "$config/s3-$CLIENT.stored" 2>/dev/null)" = "$(keys_digest)" ] ;;
  has-trust) [ -s "$trust" ] && [ "$(cat "$trust.stored" 2>/dev/null)" = "$(trust_digest)" ] ;;
  store-keys) store_keys ;;
  store-trust) store_trust ;;
  *) die "unknown task $1" ;;
esac
