#!/bin/sh
# usage: check-pem FILE
# Checks that the file has a certificate and its key. Otherwise, coturn would start and fail every TLS handshake.
set -eu
certified=$(openssl x509 -in "$1" -noout -pubkey)
key=$(openssl pkey -in "$1" -passin pass: -pubout)
if [ "$certified" != "$key" ]; then
  echo 'tls.key does not belong to the first certificate in tls.certificate' >&2
  exit 1
fi
