#!/bin/bash
# restund-relay: manages the running relay on this host.
#   answers      check that it responds to a STUN request
#   drain        refuse new clients and wait for calls to end; if interrupted, accept clients again
#   undrain      accept new clients again
#   renewed      check that its TLS port, if it has one, serves the certificate on disk
#   renew        reload the certificate without closing connections
#   figures      write Prometheus metrics
set -euo pipefail

declared=/etc/restund/relay.settings
settings=$declared
# While a restart is postponed, the relay still uses the ports that it was started with.
running=/run/restund-relay.settings
[ ! -r "$running" ] || settings=$running
table='inet rolecall_restund_drain'
metrics=/var/lib/prometheus/node-exporter
# Assigned by the settings file.
address='' port='' tls_port='' first='' last='' uid='' engine=''

# Prints a filter for ss that matches the relay ports in a settings file.
port_filter() (
  # shellcheck source=/dev/null
  . "$1"
  echo "( sport >= :$first and sport <= :$last )"
)

# Counts the relay's allocated ports. A port is closed when its client releases it or the allocation expires.
count_allocations() {
  local sockets next
  # restund gets its ports from the kernel, which uses a new range at once.
  next=$(port_filter "$declared")
  sockets=$(ss --no-header --udp --all --numeric --extended "( $(port_filter "$settings") or $next ) and sport != :$port") ||
    die 'could not list the ports in use with ss'
  grep -cw "uid:$uid" <<<"$sockets" || true
}

# Rejects only Allocate requests and new TCP connections, so existing clients can still refresh their allocations.
refuse() {
  accept
  nft -f - <<END
table $table {
  chain refuse {
    type filter hook input priority -1; policy accept;
    udp dport $port @th,64,16 0x0003 reject
    tcp dport { $port${tls_port:+, $tls_port} } tcp flags & (syn | ack) == syn reject with tcp reset
  }
}
END
}

accept() {
  # shellcheck disable=SC2086 # The family and the name.
  nft delete table $table 2>/dev/null || true
}

draining() {
  # shellcheck disable=SC2086
  nft list table $table >/dev/null 2>&1
}

# Sends a STUN Binding request: type, zero length, magic cookie, and a 12-byte transaction ID.
responds() {
  local reply
  exec 3<>"/dev/udp/$address/$port" || die "$address is unreachable"
  printf '\0\1\0\0\x21\x12\xa4\x42rolecall-ask' >&3
  reply=$(timeout 2 head -c 2 <&3 | od -An -tx1 | tr -d ' \n') || true
  [ "$reply" = 0101 ] || die "no STUN response from $address on port $port"
}

drain() {
  local before='' now
  trap 'accept; exit 1' HUP INT TERM
  if [ -n "$(ss --no-header --udp --all --numeric --extended "sport = :$port" | sed "/ uid:$uid /d")" ]; then
    echo "warning: the relay does not run as uid $uid, so its calls cannot be counted, and the restart ends them [code: restart_ends_calls]"
  fi
  refuse
  while
    now=$(count_allocations) || {
      accept
      exit 1
    }
    [ "$now" -gt 0 ]
  do
    [ "$now" = "$before" ] || printf 'refusing new clients; %s relay ports are still in use\n' "$now"
    before=$now
    sleep 5 &
    wait $!
  done
  printf 'no relay ports are in use any more\n'
}

fingerprint() {
  openssl x509 -noout -fingerprint -sha256
}

renewed() {
  local served_fingerprint at=$address
  case $at in *:*) at="[$at]" ;; esac
  served_fingerprint=$(timeout 10 openssl s_client -connect "$at:$tls_port" </dev/null 2>/dev/null | fingerprint 2>/dev/null) || return 0
  [ "$served_fingerprint" = "$(fingerprint </etc/restund/restund.pem)" ]
}

# Signals the process directly, because AppArmor on Ubuntu 24.04 only lets podman send termination signals.
renew() {
  local pid
  pid=$("$engine" inspect --format '{{.State.Pid}}' restund) || die 'the relay is not running'
  [ "$pid" -gt 1 ] || die 'the relay is not running'
  kill -s USR2 "$pid"
}

write_metrics() {
  local is_draining=0 now
  [ -d "$metrics" ] || return 0
  draining && is_draining=1
  now=$(count_allocations)
  cat >"$metrics/restund.prom.new" <<END
# HELP restund_relayed_ports Ports that the relay holds for its clients.
# TYPE restund_relayed_ports gauge
restund_relayed_ports $now
# HELP restund_draining Whether new clients are refused.
# TYPE restund_draining gauge
restund_draining $is_draining
END
  mv "$metrics/restund.prom.new" "$metrics/restund.prom"
}

[ -r "$settings" ] || die "$settings is missing: apply the restund role to this host"
# shellcheck source=/dev/null
. "$settings"
case "${1-}" in
  answers) responds ;;
  drain) drain ;;
  undrain) accept ;;
  renewed) renewed ;;
  renew) renew ;;
  figures) write_metrics ;;
  *) die "usage: restund-relay answers|drain|undrain|renewed|renew|figures" ;;
esac
