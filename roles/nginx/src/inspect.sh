#!/bin/sh
# usage: inspect USE REPLACED...
# Prints one word for each fact about this host's nginx. The REPLACED files are about to be removed.
own=zz-rolecall-$1.conf
shift
replaced=" $* "
[ -e /proc/net/if_inet6 ] && echo ipv6
# The packages of nginx.org have only conf.d.
if [ -e /etc/nginx/nginx.conf ] && ! grep -q '^[^#]*include[^#]*sites-enabled/' /etc/nginx/nginx.conf; then echo conf.d; fi
for program in /usr/local/nginx/sbin/nginx /usr/local/sbin/nginx /usr/local/openresty/nginx/sbin/nginx; do
  [ -e "$program" ] && echo "foreign=$program"
done
# From here on, the arguments are the hand-made files that stay.
set -- /etc/nginx/nginx.conf
for path in /etc/nginx/sites-enabled/* /etc/nginx/conf.d/*.conf /etc/nginx/conf.d/*/; do
  case $replaced in
    *" $path "*) ;;
    *) set -- "$@" "$path" ;;
  esac
done
# For its address, `listen ADDRESS:PORT` hides every site that only has `listen PORT`.
grep -RhsoE --exclude='zz-rolecall-*' '^[^#]*\blisten\s+([0-9]+(\.[0-9]+){3}|\[[0-9a-f:]+\]):[0-9]+' "$@" |
  awk '$NF !~ /^(127\.|0\.0\.0\.0:|\[::1?\])/ { print "listen=" $NF }' | sort -u
# The ports of other sites. The package's default site is marked, because the role may disable it.
grep -RHsoE --exclude='zz-rolecall-*' '^[^#]*\blisten\s+[^#]*' "$@" | awk '{
  mark = /^\/etc\/nginx\/sites-enabled\/default:/ ? "default-" : ""
  for (text = $0; match(text, /listen[ \t]+[^ \t;]+/); text = substr(text, RSTART + RLENGTH)) {
    address = substr(text, RSTART, RLENGTH); sub(/^listen[ \t]+/, "", address)
    port = address; sub(/.*:/, "", port)
    if (port ~ /^[0-9]+$/ && address !~ /^(127\.|localhost|\[::1\])/) print mark (address ~ /^\[/ ? "ipv6=" : "ipv4=") port
  }
}' | sort -u
default=/etc/nginx/sites-available/default
shipped=$(dpkg-query -W -f '${Conffiles}\n' nginx-common 2>/dev/null | awk -v path=$default '$1 == path { print $2 }')
if [ -e /etc/nginx/sites-enabled/default ] && [ "$(md5sum </etc/nginx/sites-enabled/default)" != "$shipped  -" ]; then
  echo edited-default
fi
# The welcome page is in use, or could be, unless another server has its port.
if [ -e /etc/nginx/sites-enabled/default ]; then
  if [ -s /run/nginx.pid ] || ! grep -qsE ':0050 0+:0000 0A ' /proc/net/tcp /proc/net/tcp6; then
    echo welcome-page
  fi
fi

names_in() {
  grep -RhsoE '^[^#]*\bserver_name\s+[^;]+' "$@" | sed 's/.*server_name//' | grep -oE '[^[:space:]]+' | sort -u
}
cat "/etc/nginx/sites-enabled/$own" "/etc/nginx/conf.d/$own" 2>/dev/null | tr -d ';' | awk '
  $1 == "server" { port = "" }
  $1 == "listen" { port = $2; sub(/.*:/, "", port) }
  $1 == "server_name" { for (i = 2; i <= NF; i++) print "served=" $i ":" port }'
if [ -s /run/nginx.pid ]; then
  enabled=$(names_in /etc/nginx/sites-enabled /etc/nginx/conf.d/*.conf)
  names_in /etc/nginx/sites-available /etc/nginx/conf.d | grep -vxF -e "$enabled" | sed 's/^/disabled=/'
fi
exit 0
