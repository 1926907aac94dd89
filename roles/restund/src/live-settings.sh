#!/bin/sh
# usage: live-settings UID PORT TLS_PORT [OPTION…]
# Prints the relay's ports and its limit on open files, and whether its program knows each option.
set -eu
uid=$1
port=$2
tls_port=$3
shift 3
sockets=$(ss --no-header --listening --tcp --udp --numeric --extended --processes | sed -n "/ uid:$uid /p")
pid=$(printf '%s\n' "$sockets" | sed -n '1s/.*pid=\([0-9]*\).*/\1/p')
if [ ! -r "/proc/$pid/exe" ]; then
  echo 'the relay is not listening on any port' >&2
  exit 1
fi

print_port() {
  case $sockets in
    *":$2 "*) printf '%s\t%s\n' "$1" "$2" ;;
    *) printf '%s\tclosed\n' "$1" ;;
  esac
}

print_port port "$port"
print_port tls.port "$tls_port"
awk '/^Max open files/ { print "openFiles\t" $5 }' "/proc/$pid/limits"
# coturn skips an unknown option. It logs that at its start, which the journal may have forgotten.
for name in "$@"; do
  if LC_ALL=C grep -qaz -e "$name\$" "/proc/$pid/exe"; then
    printf 'settings.%s\taccepted\n' "$name"
  else
    printf 'settings.%s\tignored\ta coturn that knows this name (check its spelling)\n' "$name"
  fi
done
