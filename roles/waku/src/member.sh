#!/bin/sh
# usage: waku-member TASK
# Every task is idempotent.
#   has-key, make-key    checks for the node's identity key; generates it if it is missing
#   tell                 responds to one HTTP request on stdin with this node's info
#   stay-connected       keeps the node connected to its peers
#   connected            checks that the node has a peer; prints 'alone' if no other node responds
#   nodes                prints each node's info, one per line
#   pack FILE            archives the messages of this node, which must be stopped
#   unpack FILE          restores the messages and deletes FILE; existing messages are moved aside
set -eu
# The sync of uutils flushes every disk and ignores write errors.
if command -v gnusync >/dev/null; then sync() { gnusync "$@"; }; fi
rest='' others='' elsewhere='' written='' nodes=''
# shellcheck source=/dev/null
. /etc/waku/member.conf
data=/var/lib/waku
key=$data/key

info() { curl -fs --connect-timeout 2 --max-time 5 "$1/debug/v1/info"; }
# Extracts the non-loopback addresses from a node's info.
addresses() { grep -o '"/[A-Za-z0-9/.:-]*/p2p/[A-Za-z0-9]*"' | tr -d '"' | grep -v '^/ip4/127\.\|^/ip6/::1/'; }
# Prints the IDs of connected peers. An ID is also the last part of a peer's address.
peers() {
  response=$(curl -fs --max-time 5 "$rest/admin/v1/peers") || return 1
  printf '%s' "$response" | tr '{' '\n' | sed -n '/"connected":true/s/.*"id":"\([A-Za-z0-9]*\)".*/\1/p'
}

has_key() {
  [ "$(stat -c '%U %a' "$key" 2>/dev/null)" = 'root 400' ] && grep -qxE 'WAKUNODE2_NODEKEY=[0-9a-fA-F]{64}' "$key"
}
make_key() {
  if [ ! -e "$key" ]; then
    umask 077
    printf 'WAKUNODE2_NODEKEY=%s\n' "$(od -An -N32 -tx1 /dev/urandom | tr -d ' \n')" >"$key.part"
    sync "$key.part"
    # Unlike mv, ln never overwrites an existing key.
    ln "$key.part" "$key"
    rm "$key.part"
  fi
  chown root:root "$key"
  chmod 400 "$key"
  has_key || die "$key is invalid: expected one line with WAKUNODE2_NODEKEY= and 64 hexadecimal digits"
}

# Read the whole request first. Closing a socket with unread data may cut off the response.
serve_address() {
  timeout 3 sed '/^\r*$/q' >/dev/null
  if response=$(info "$rest"); then
    printf 'HTTP/1.0 200 OK\r\nContent-Type: application/json\r\n\r\n%s' "$response"
  else
    printf 'HTTP/1.0 503 Service Unavailable\r\n\r\n'
  fi
}

# Connects to a node at the first address that works. Counts it in `connected_count`, and sets `new` if it was not connected
# before.
connect() {
  for address in "$@"; do
    case "$current_peers" in
      *"${address##*/}"*)
        connected_count=$((connected_count + 1))
        return
        ;;
    esac
  done
  for address in "$@"; do
    curl -fs --max-time 15 -o /dev/null -X POST -d "{\"multiaddr\":\"$address\"}" "$rest/admin/v1/peers" || continue
    echo "connected to $address"
    connected_count=$((connected_count + 1)) new=yes
    return
  done
}
# A node forgets its peers on restart and then reconnects to the running ones, so this only needs to poll occasionally
# for broken connections. In a large cluster eight peers are enough, because the rest are reached through them.
stay_connected() {
  pause=1
  while :; do
    until current_peers=$(peers); do sleep 1; done
    connected_count=0 new=no
    # shellcheck disable=SC2046,SC2086
    {
      for other in $others; do
        [ "$connected_count" -lt 8 ] || break
        connect $(info "$other" | addresses)
      done
      for other in $elsewhere; do connect $(info "$other" | addresses); done
      for address in $written; do connect "$address"; done
    }
    pause=$((pause * 2))
    if [ "$new" = yes ]; then pause=2; elif [ "$pause" -gt 60 ]; then pause=60; fi
    sleep "$pause"
  done
}

connected() {
  current_peers=$(peers) || die "the node is not responding"
  if [ -n "$current_peers" ]; then
    echo "$current_peers"
    return
  fi
  for other in $others; do
    if info "$other" >/dev/null; then die "the node has no peers, although the node at $other is up"; fi
  done
  echo alone
}

nodes() {
  for node in $nodes; do
    response=$(info "${node#*=}") || die "the node on ${node%%=*} did not report its address"
    echo "${node%%=*} $response"
  done
}

pack() {
  if systemctl --quiet is-active waku; then die "cannot archive the messages while the node is running"; fi
  umask 077
  # With -h, tar archives the messages behind a symbolic link instead of the link.
  tar -C "$data" --exclude='.rolecall-*' -chzf "$1.part" messages || {
    rm -f "$1.part"
    die "could not archive the messages to $1"
  }
  sync "$1.part"
  mv "$1.part" "$1"
}
unpack() {
  [ -e "$1" ] || exit 0
  rm -rf "$data/.unpacked"
  mkdir -m 700 "$data/.unpacked"
  tar -C "$data/.unpacked" -xzf "$1" --no-same-owner
  chown -R waku:waku "$data/.unpacked/messages"
  sync
  rmdir "$data/messages" 2>/dev/null || mv "$data/messages" "$data/messages-before-$(date -u +%Y%m%dT%H%M%SZ)"
  mv "$data/.unpacked/messages" "$data/messages"
  rm -rf "$data/.unpacked" "$1"
}

case "${1:-}" in
  has-key) has_key ;;
  make-key) make_key ;;
  tell) serve_address ;;
  stay-connected) stay_connected ;;
  connected) connected ;;
  nodes) nodes ;;
  pack) pack "$2" ;;
  unpack) unpack "$2" ;;
  *) die "usage: waku-member has-key|make-key|tell|stay-connected|connected|nodes|pack|unpack" ;;
esac
