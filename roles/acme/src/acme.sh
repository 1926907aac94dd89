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

# OpenSSL 3.0 spends a tenth of a second on loading the system's authorities, which no command here needs.
openssl() { SSL_CERT_FILE=/dev/null command openssl "$@"; }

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
  openssl x509 -noout -in "$pem" \
    -checkend $((($(seconds_of -enddate "$pem") - $(seconds_of -startdate "$pem")) / 3)) >/dev/null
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
  local content
  if ! content=$(existing_certificate "$1"); then
    if served_certificate "$1" >/dev/null; then
      echo "nginx serves a valid certificate for ${1#*=}, but no file in /etc/nginx names its key, so it cannot be kept until the new one is issued. Put the old site's file back, and list it in \`replaces\`." >&2
      return 1
    fi
    content=$(self_signed)
  fi
  printf '# placeholder\n%s\n' "$content" >"$directory/.new"
  install_new "$1"
}

# The file may be left from an earlier attempt, and must not displace a certificate that works.
needs_placeholder() {
  [ -e "$(pem_of "$1")" ] || return 0
  ! covers "$1" "$(cat "$(pem_of "$1")")" && existing_certificate "$1" >/dev/null
}

self_signed() {
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 1 -subj '/CN=Rolecall placeholder' \
    -keyout - -out - 2>/dev/null
}

names_of() { tr , ' ' <<<"${1#*=}"; }
only_certificates() { awk '/BEGIN CERTIFICATE/, /END CERTIFICATE/' "$@"; }

# usage: covers REQUEST CHAIN    Succeeds if the certificate is valid for one of the names.
covers() {
  local name
  openssl x509 -noout -checkend 0 <<<"$2" &>/dev/null || return 1
  for name in $(names_of "$1"); do
    [[ $(openssl x509 -noout -checkhost "$name" <<<"$2") != *'does match'* ]] || return 0
  done
  return 1
}

# Prints the valid certificate that visitors get now, if the new one is meant for nginx.
served_certificate() {
  local address name chain
  [[ " $reload " == *' nginx '* ]] || return 1
  for address in $(ss -Hltnp | awk '/"nginx"/ { print $4 }' | sed -E 's/^(0\.0\.0\.0|\*):/127.0.0.1:/; s/^\[::\]/[::1]/' | sort -u); do
    for name in $(names_of "$1"); do
      chain=$(timeout 3 openssl s_client -showcerts -connect "$address" -servername "$name" </dev/null 2>/dev/null | only_certificates) || true
      [ -n "$chain" ] || break
      if covers "$1" "$chain"; then
        echo "$chain"
        return 0
      fi
    done
  done
  return 1
}

# Lists the certificates and keys of nginx and certbot. A site that is being taken over may already be disabled.
known_files() {
  {
    nginx -T
    grep -RhI ssl_certificate /etc/nginx
  } | grep -oE 'ssl_certificate(_key)?\s+[^;]+' | awk '{ gsub(/["\047]/, ""); print ($NF ~ /^\// ? "" : "/etc/nginx/") $NF }'
  find /etc/letsencrypt/live -name fullchain.pem -o -name privkey.pem
  find /etc/ssl/private -xtype f
}

# usage: with_key CHAIN FILES    Prints the chain and its key, if one of the files has that.
with_key() {
  local public key
  public=$(openssl x509 -noout -pubkey <<<"$1")
  for key in $2; do
    [ "$(openssl pkey -pubout -passin pass: -in "$key" 2>/dev/null)" = "$public" ] || continue
    echo "$1"
    openssl pkey -in "$key"
    return
  done
  return 1
}

# Prints a valid certificate for a request, with its key, if the host has one.
existing_certificate() {
  local files file chain
  files=$(known_files 2>/dev/null | awk '!seen[$0]++')
  if chain=$(served_certificate "$1") && with_key "$chain" "$files"; then
    return 0
  fi
  for file in $files; do
    chain=$(only_certificates "$file" 2>/dev/null)
    if covers "$1" "$chain" && with_key "$chain" "$files"; then
      return 0
    fi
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
      if ! needs_placeholder "$request"; then
        chgrp "$group" "$(pem_of "$request")"
      elif [ -z "$issuer" ] || ! fetch "$request"; then
        write_placeholder "$request"
      fi
    done
    ;;
  prepared)
    for request in $certificates; do
      [ "$(stat -c %G "$(pem_of "$request")" 2>/dev/null)" = "$group" ] || exit 1
      ! needs_placeholder "$request" || exit 1
    done
    ;;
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
