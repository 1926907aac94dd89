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

has_text() { LC_ALL=C grep -qazE -e "$1" "/proc/$pid/exe"; }

# The linker merges strings with the same ending, so only the help text shows where a name starts.
is_known() {
  if has_text "--[a-z0-9_-]*$1[^a-z0-9_-]"; then
    has_text "Usage: turnserver.*--$1[^a-z0-9_-]" && has_text "$1\$"
  else
    has_text "^$1\$"
  fi
}

print_port port "$port"
print_port tls.port "$tls_port"
awk '/^Max open files/ { print "openFiles\t" $5 }' "/proc/$pid/limits"
# coturn skips an unknown option. It logs that at its start, which the journal may have forgotten.
for name in "$@"; do
  if is_known "$name"; then
    printf 'settings.%s\taccepted\n' "$name"
  else
    printf 'settings.%s\tignored\ta coturn that knows this name (check its spelling)\n' "$name"
  fi
done
