#!/bin/bash
# usage: acme prepare|prepared|update|current|listen|serve DIRECTORY
#        acme present|cleanup RECORD VALUE     (lego calls these, with ACME_DIRECTORY set)
#
# The first line of each NAME.pem records its request, so that new names or a new authority are noticed.
# shellcheck disable=SC2154 # The settings file defines the variables.
set -euf -o pipefail
# The sync of uutils flushes every disk and ignores write errors.
if command -v gnusync >/dev/null; then sync() { gnusync "$@"; }; fi
# The install of uutils cannot overwrite a file from a pipe, and can lose data after a write error.
if command -v gnuinstall >/dev/null; then install() { gnuinstall "$@"; }; fi
task=$1
directory=${ACME_DIRECTORY:-$2}
# shellcheck source=/dev/null
. "$directory/settings"
umask 077
METRICS=/var/lib/prometheus/node-exporter
TLS="cert=$directory/peer.crt,key=$directory/peer.key,cafile=$directory/peer-ca.crt,commonname=$peer_name"

pem_of() { echo "$directory/${1%%=*}.pem"; }
header_of() { echo "# certificate $1 from $server"; }
seconds_of() { date +%s -d "$(openssl x509 -noout "$1" -in "$2" | cut -d= -f2)"; }

# usage: is_valid REQUEST FILE
is_valid() {
  [ "$(head -n 1 "$2" 2>/dev/null)" = "$(header_of "$1")" ] &&
    openssl x509 -noout -checkend 0 -in "$2" >/dev/null &&
    [ "$(openssl x509 -noout -pubkey -in "$2")" = "$(openssl pkey -pubout -in "$2")" ]
}

# A certificate is renewed in the last third of its lifetime.
is_fresh() {
  local pem
  pem=$(pem_of "$1")
  is_valid "$1" "$pem" || return 1
  openssl x509 -noout -in "$pem" >/dev/null \
    -checkend $((($(seconds_of -enddate "$pem") - $(seconds_of -startdate "$pem")) / 3))
}

# Installs $directory/.new. The marker survives a crash or a failed reload.
install_new() {
  chgrp "$group" "$directory/.new" && chmod 640 "$directory/.new" && touch "$directory/.reload" &&
    sync "$directory/.new" && mv "$directory/.new" "$(pem_of "$1")"
}

issue() {
  local name=${1%%=*} state=/var/lib/rolecall-acme/${directory##*/} challenge domains
  IFS=, read -ra domains <<<"${1#*=}"
  if [ -n "$dns_server" ]; then
    challenge=(--dns exec --dns.resolvers "$dns_server:$dns_port" --dns.disable-cp)
  else
    challenge=(--http --http.port ":$http_port")
  fi
  env ${authority:+"LEGO_CA_CERTIFICATES=$authority"} ACME_DIRECTORY="$directory" EXEC_PATH="$0" EXEC_SEQUENCE_INTERVAL=1 \
    lego --accept-tos --email "$email" --server "$server" --path "$state" --filename "$name" --key-type ec256 \
    "${challenge[@]}" "${domains[@]/#/--domains=}" run || return 1
  { header_of "$1" && cat "$state/certificates/$name.crt" "$state/certificates/$name.key"; } >"$directory/.new" &&
    is_valid "$1" "$directory/.new" && install_new "$1"
}

fetch() {
  timeout 60 socat -u "OPENSSL:$issuer:$share_port,bind=$address,connect-timeout=10,$TLS" STDOUT |
    awk -v header="$(header_of "$1")" '/^# / { wanted = $0 == header } wanted' >"$directory/.new" || return 1
  if ! is_valid "$1" "$directory/.new"; then
    echo "The issuer $issuer has no valid certificate for ${1#*=}. Apply the site there first." >&2
    return 1
  fi
  cmp -s "$directory/.new" "$(pem_of "$1")" || install_new "$1"
}

lock() {
  exec 9>"$directory/.lock"
  flock -w 3000 9
  trap 'rm -f "$directory/.new"' EXIT
}

# Lets a server start before it has helped to answer a challenge.
write_placeholder() {
  { echo '# placeholder' && { existing_certificate "${1#*=}" || self_signed; }; } >"$directory/.new"
  install_new "$1"
}

self_signed() {
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 1 -subj '/CN=Rolecall placeholder' \
    -keyout - -out - 2>/dev/null
}

# Prints a valid certificate for the first of these names, with its key, if nginx or certbot has one.
existing_certificate() {
  local files certificate key
  files=$(
    nginx -T 2>/dev/null | grep -oE '^[^#]*ssl_certificate(_key)?\s+[^;]+' | awk '{ gsub(/["\047]/, ""); print $NF }'
    find /etc/letsencrypt/live -name fullchain.pem -o -name privkey.pem 2>/dev/null || true
  )
  for certificate in $files; do
    openssl x509 -noout -checkend 0 -in "$certificate" &>/dev/null || continue
    [[ $(openssl x509 -noout -checkhost "${1%%,*}" -in "$certificate") == *'does match'* ]] || continue
    for key in $files; do
      [ "$(openssl pkey -pubout -passin pass: -in "$key" 2>/dev/null)" = "$(openssl x509 -noout -pubkey -in "$certificate")" ] || continue
      sed -n '/BEGIN CERTIFICATE/,/END CERTIFICATE/p' "$certificate" | awk 1 && openssl pkey -in "$key"
      return
    done
  done
  return 1
}

write_metrics() {
  [ -d "$METRICS" ] || return 0
  local request path=$METRICS/acme-${directory##*/}.prom
  for request in $certificates; do
    echo "acme_certificate_expiry_seconds{path=\"$(pem_of "$request")\"} $(seconds_of -enddate "$(pem_of "$request")")"
  done >"$directory/.new"
  install -m 644 "$directory/.new" "$path"
}

update() {
  local request status=0
  for request in $certificates; do
    if [ -n "$issuer" ]; then fetch "$request" || status=1; else is_fresh "$request" || issue "$request" || status=1; fi
  done
  if [ -e "$directory/.reload" ]; then
    for unit in $reload; do
      # A role that needs the certificate may not have installed its unit yet.
      if systemctl is-active --quiet "$unit"; then systemctl reload-or-restart "$unit"; fi
    done
    rm "$directory/.reload"
  fi
  write_metrics
  return "$status"
}

update_record() {
  printf 'server %s %s\nupdate %s\nsend\n' "$dns_server" "$dns_port" "$1" | nsupdate -t 30 -k "$directory/dns.key"
}

case $task in
prepare)
  lock
  for request in $certificates; do
    if [ -e "$(pem_of "$request")" ]; then
      chgrp "$group" "$(pem_of "$request")"
    elif [ -z "$issuer" ] || ! fetch "$request"; then
      write_placeholder "$request"
    fi
  done
  ;;
prepared) for request in $certificates; do [ "$(stat -c %G "$(pem_of "$request")" 2>/dev/null)" = "$group" ]; done ;;
update)
  lock
  update
  ;;
current)
  [ ! -e "$directory/.reload" ] || exit 1
  for request in $certificates; do is_fresh "$request"; done
  ;;
listen) exec socat -U -T 60 "OPENSSL-LISTEN:$share_port,pf=ip4,reuseaddr,fork,max-children=32,$TLS" "EXEC:$0 serve $directory" ;;
serve)
  # Another site may get a certificate with our name from the controller, so the address must match too.
  case " $peers " in *" $SOCAT_PEERADDR "*) ;; *) exit 1 ;; esac
  for request in $certificates; do cat "$(pem_of "$request")"; done
  ;;
present)
  update_record "add $2 60 TXT \"$3\""
  sleep "$propagation"
  ;;
cleanup) update_record "delete $2 TXT \"$3\"" ;;
*) exit 64 ;;
esac
