#!/bin/sh
# The variables come from node.conf.
# shellcheck disable=SC1091,SC2154
# usage: cassandra-runtime TASK
# Generates the files in /run/cassandra that the server reads. Every task is idempotent.
#   prepare    writes the keys and the complete cassandra.yaml
#   current    checks that they match the certificates and seeds in /etc/cassandra
set -eu
. /etc/cassandra/node.conf
data=/var/lib/cassandra run=/run/cassandra tls=/etc/cassandra/tls config=/etc/cassandra/cassandra.yaml

has_feature() { case ",$lacks," in *",$1,"*) return 1 ;; esac }
start_mode() { [ -e "$data/member" ] || [ ! -s /etc/cassandra/first-start ] || cat /etc/cassandra/first-start; }
publish() {
  for file; do
    chown cassandra:cassandra "$run/$file.part"
    mv "$run/$file.part" "$run/$file"
  done
}

seeds() {
  case "$(start_mode)" in
    found*) echo "$address" ;;
    # A seed does not bootstrap from other nodes, so a joining host must not list itself.
    ?*) tr ',' '\n' </etc/cassandra/seeds | grep -vxF "$address" | paste -sd, - ;;
    *) cat /etc/cassandra/seeds ;;
  esac
}
seed_line() {
  echo "seed_provider: [{\"class_name\": \"org.apache.cassandra.locator.SimpleSeedProvider\", \"parameters\": [{\"seeds\": \"$(seeds)\"}]}]"
}

keystores() {
  work=$(mktemp -d)
  openssl pkcs12 -export -in "$tls/node.crt" -inkey "$tls/node.key" -name node -passout pass:rolecall >"$run/node.p12.part"
  awk -v to="$work/ca" '/BEGIN CERTIFICATE/ { count++ } count { print >(to count) }' "$tls/ca.crt"
  for authority in "$work"/ca*; do
    "$java/bin/keytool" -J-XX:TieredStopAtLevel=1 -importcert -noprompt -alias "${authority##*/}" -file "$authority" \
      -storetype PKCS12 -keystore "$work/trusted" -storepass rolecall
  done
  cat "$work/trusted" >"$run/ca.p12.part"
  rm -r "$work"
  publish node.p12 ca.p12
}
keys() {
  has_feature pem || keystores
  cat "$tls/node.key" "$tls/node.crt" >"$run/node.pem.part"
  cat "$tls/ca.crt" >"$run/ca.crt.part"
  publish node.pem ca.crt
}

# Prints a setting, unless the site has set it.
unless_set() { grep -q "^$1:" "$config" || echo "$1: $2"; }
# The site's value would override the option that keeps compaction disabled during a restore.
site_settings() {
  if [ -e "$data/restore-unfinished" ]; then sed '/^autocompaction_on_startup_enabled:/d' "$config"; else cat "$config"; fi
}
restored_tokens() {
  file=/etc/cassandra/first-start.tokens
  case "$(start_mode)" in found* | join) [ ! -s "$file" ] || unless_set initial_token "\"$(cat "$file")\"" ;; esac
}
settings() {
  case "$(start_mode)" in
    found*) sed 's/^rpc_address: .*/rpc_address: "127.0.0.1"/' "$config" ;;
    *) site_settings ;;
  esac
  seed_line
  restored_tokens
  ! has_feature heartbeat || /usr/local/lib/rolecall/cassandra-graces checks
  # Only read at the first start. It is added here so that changing it does not restart any member.
  ! has_feature local-allocation || echo "allocate_tokens_for_local_replication_factor: $evened_out"
  # 3.11 listens for TLS on this port, and 4.x connects to it while other members still run 3.11.
  case "$internode_tls $version" in 'yes 3.'* | 'yes 4.'*) unless_set ssl_storage_port "$peer_port" ;; esac
  [ ! -s "$data/storage-mode" ] || unless_set storage_compatibility_mode "$(grep -xE '[A-Z_0-9]+' "$data/storage-mode")"
}

prepare() {
  umask 077
  [ "$internode_tls" = no ] || keys
  settings >"$run/cassandra.yaml.part"
  publish cassandra.yaml
}
current() {
  grep -qxF "$(seed_line)" "$run/cassandra.yaml" || return 1
  [ "$internode_tls" = yes ] || return 0
  cat "$tls/node.key" "$tls/node.crt" | cmp -s - "$run/node.pem" && cmp -s "$tls/ca.crt" "$run/ca.crt"
}

case "${1:-}" in
  prepare) prepare ;;
  current) current ;;
  *) die "usage: cassandra-runtime TASK, see $0" ;;
esac
