#!/bin/sh
# usage:
#   transfer keep FILE NAME       Uploads a file to the controller under that name.
#   transfer fetch SHA256 FILE    Downloads an artifact by checksum.
#   transfer take NAME FILE       Downloads a file that an earlier step of the same recipe uploaded.
set -eu
settings=/etc/rolecall
controller=$(sed -n 's/.*"controller": *"\([^"]*\)".*/\1/p' "$settings/agent.json")
if [ -f "$settings/proxy.env" ]; then
  while IFS= read -r line || [ -n "$line" ]; do
    case $line in https_proxy=* | no_proxy=*) export "${line?}" ;; esac
  done <"$settings/proxy.env"
fi
ask() {
  curl -fsS --cacert "$settings/ca.crt" --cert "$settings/agent.crt" --key "$settings/agent.key" "$@"
}
patiently() { ask --retry 40 --retry-delay 3 --retry-all-errors "$@"; }

# Resumes the upload at the offset that the controller reports.
keep() {
  sum=$(sha256sum "$1" | cut -d ' ' -f 1)
  place=$controller/kept/$2
  tries=0
  while :; do
    said=$(patiently -X POST -H 'expect:' -H "rolecall-sha256: $sum" -H "rolecall-size: $(stat -c %s "$1")" "$place")
    case "$said" in *'"stored":true'*) break ;; esac
    offset=$(printf '%s' "$said" | sed -n 's/.*"offset":\([0-9]*\).*/\1/p')
    tail -c "+$((offset + 1))" "$1" |
      ask -X PATCH -H 'expect:' -H "rolecall-sha256: $sum" -H "upload-offset: $offset" -T - "$place" >/dev/null || {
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
  patiently -o "$2.part" "$controller/blobs/$1"
  echo "$1  $2.part" | sha256sum --quiet -c -
  sync "$2.part"
  mv "$2.part" "$2"
}

case $1 in
  keep) keep "$2" "$3" ;;
  fetch) fetch "$2" "$3" ;;
  take)
    sum=$(patiently "$controller/kept/$2" | sed -n 's/.*"sha256":"\([0-9a-f]*\)".*/\1/p')
    fetch "$sum" "$3"
    ;;
esac
