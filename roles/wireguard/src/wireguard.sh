#!/bin/bash
# usage: wireguard INTERFACE TASK [ARGUMENT…]
set -eu -o pipefail
# The sync of uutils flushes every disk and ignores write errors.
if command -v gnusync >/dev/null; then sync() { gnusync "$@"; }; fi
interface=$1 task=$2
shift 2
base=/etc/wireguard/$interface
# The private key stays in a file of its own, so that no plan or snapshot contains it.
key=$base.rolecall-key

# Prints "foreign REASON", "apparmor", "key PUBLIC-KEY" and "peer NAME PUBLIC-KEY".
inspect() {
  if [ -e "$base.conf" ]; then
    [ "$(head -n 1 "$base.conf")" = "$1" ] || echo "foreign $base.conf was not written by Rolecall"
  elif [ -e "/sys/class/net/$interface" ]; then
    echo "foreign the interface $interface already exists"
  fi
  if [[ -d /sys/kernel/security/apparmor && -d /etc/apparmor.d/local ]]; then echo apparmor; fi
  if [ -s "$key" ] && command -v wg >/dev/null; then echo "key $(wg pubkey <"$key")"; fi
  if [ -e "$base.peers" ]; then awk '$2 == "member" { name = $3 } $1 == "PublicKey" && name { print "peer", name, $3; name = "" }' "$base.peers"; fi
}

# wg syncconf unsets whatever its input lacks, including the private key.
# As a hook of wg-quick, this may run only the programs in its AppArmor profile and in HOOK_RULES of program.ts.
load() {
  local settings private peers
  settings=$(wg-quick strip "$interface")
  private=$(cat "$key")
  peers=$(sed '/^Endpoint = /d' "$base.peers")
  printf '%s\nPrivateKey = %s\n%s\n' "$settings" "$private" "$peers" | wg syncconf "$interface" /dev/stdin
  # One at a time, so that a name that does not resolve cannot take the other tunnels down.
  awk '$1 == "PublicKey" { key = $3 } $1 == "Endpoint" { print key, $3 }' "$base.peers" | while read -r public endpoint; do
    WG_ENDPOINT_RESOLUTION_RETRIES=1 wg set "$interface" peer "$public" endpoint "$endpoint" || true
  done
}

is_loaded() {
  [ "$(wg show "$interface" public-key)" = "$(wg pubkey <"$key")" ] &&
    [ "$(wg show "$interface" allowed-ips | sort)" = "$(awk '$1 == "PublicKey" { key = $3 } $1 == "AllowedIPs" { print key "\t" $3 }' "$base.peers" | sort)" ] &&
    [ "$(wg show "$interface" endpoints | grep -vc '(none)')" -ge "$(grep -c '^Endpoint = ' "$base.peers")" ]
}

# usage: await_handshakes NAME=ADDRESS…
# A packet starts a handshake, which works even if a firewall drops the packet inside the tunnel.
await_handshakes() {
  local missing peer public latest
  for _ in {1..60}; do
    missing=
    for peer; do
      public=$(wg show "$interface" allowed-ips | awk -v ip="${peer#*=}/32" '$2 == ip { print $1 }')
      latest=$(wg show "$interface" latest-handshakes | awk -v key="$public" '$1 == key { print $2 }')
      [ $(($(date +%s) - ${latest:-0})) -gt 180 ] || continue
      missing+=" ${peer%=*}"
      { echo >"/dev/udp/${peer#*=}/9"; } 2>/dev/null || true
    done
    [ -n "$missing" ] || return 0
    sleep 1
  done
  die "No handshake with$missing. Apply the site there, and check that UDP port $(wg show "$interface" listen-port) is open."
}

write_metrics() {
  wg show "$interface" dump | awk -v interface="$interface" 'NR > 1 {
    labels = "{interface=\"" interface "\",allowed_ips=\"" $4 "\"} "
    print "wireguard_latest_handshake_seconds" labels $5
    print "wireguard_received_bytes_total" labels $6
    print "wireguard_sent_bytes_total" labels $7
  }' | sort >"$1.new"
  mv "$1.new" "$1"
}

case $task in
  inspect) inspect "$1" ;;
  create-key) (umask 077 && wg genkey >"$key.new" && sync "$key.new" && mv "$key.new" "$key") ;;
  has-key) [ -s "$key" ] ;;
  load) load ;;
  is-loaded) is_loaded ;;
  reach) await_handshakes "$@" ;;
  metrics) write_metrics "$1" ;;
  *) exit 64 ;;
esac
