#!/bin/sh
# usage:
#   transfer keep FILE NAME       Uploads a file to the controller under that name.
#   transfer fetch SHA256 FILE    Downloads an artifact by checksum.
#   transfer take NAME FILE       Downloads a file that an earlier step of the same recipe uploaded.
set -eu
# The sync of uutils flushes every disk and ignores write errors.
if command -v gnusync >/dev/null; then sync() { gnusync "$@"; }; fi
settings=/etc/rolecall
# The agent updates this setting when another controller takes over, so it is read for every request.
controller_url() { sed -n 's/.*"controller": *"\([^"]*\)".*/\1/p' "$settings/agent.json"; }
if [ -f "$settings/proxy.env" ]; then
  while IFS= read -r line || [ -n "$line" ]; do
    case $line in https_proxy=* | no_proxy=*) export "${line?}" ;; esac
  done <"$settings/proxy.env"
fi
request() {
  path=$1
  shift
  curl -fsS --connect-timeout 20 --cacert "$settings/ca.crt" --cert "$settings/agent.crt" --key "$settings/agent.key" \
    "$@" "$(controller_url)/$path"
}
request_with_retries() {
  retries=0
  until request "$@"; do
    status=$?
    retries=$((retries + 1))
    [ "$retries" -le 40 ] || return "$status"
    sleep 3
  done
}

# Resumes the upload at the offset that the controller reports.
upload() {
  sum=$(sha256sum "$1" | cut -d ' ' -f 1)
  upload_path=kept/$2
  tries=0
  while :; do
    response=$(request_with_retries "$upload_path" -X POST -H 'expect:' -H "rolecall-sha256: $sum" -H "rolecall-size: $(stat -c %s "$1")")
    case "$response" in *'"stored":true'*) break ;; esac
    offset=$(printf '%s' "$response" | sed -n 's/.*"offset":\([0-9]*\).*/\1/p')
    tail -c "+$((offset + 1))" "$1" |
      request "$upload_path" -X PATCH -H 'expect:' -H "rolecall-sha256: $sum" -H "upload-offset: $offset" -T - >/dev/null || {
      tries=$((tries + 1))
      [ "$tries" -lt 100 ] || exit 1
      sleep 3
    }
  done
  echo "kept as $2, sha256 $sum"
}

fetch() {
  umask 077
  mkdir -p "$(dirname "$2")"
  request_with_retries "blobs/$1" -o "$2.part"
  echo "$1  $2.part" | sha256sum --quiet -c -
  sync "$2.part"
  mv "$2.part" "$2"
}

case $1 in
  keep) upload "$2" "$3" ;;
  fetch) fetch "$2" "$3" ;;
  take)
    sum=$(request_with_retries "kept/$2" | sed -n 's/.*"sha256":"\([0-9a-f]*\)".*/\1/p')
    fetch "$sum" "$3"
    ;;
esac
