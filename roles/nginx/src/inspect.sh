#!/bin/sh
# Prints one word for each fact about this host's nginx.
[ -e /proc/net/if_inet6 ] && echo ipv6
# The packages of nginx.org have only conf.d.
if [ -e /etc/nginx/nginx.conf ] && ! grep -q '^[^#]*include[^#]*sites-enabled/' /etc/nginx/nginx.conf; then echo conf.d; fi
for program in /usr/local/nginx/sbin/nginx /usr/local/sbin/nginx /usr/local/openresty/nginx/sbin/nginx; do
  [ -e "$program" ] && echo "foreign=$program"
done
# For its address, `listen ADDRESS:PORT` hides every site that only has `listen PORT`.
grep -RhsoE --exclude='zz-rolecall-*' '^[^#]*\blisten\s+[0-9]+(\.[0-9]+){3}:[0-9]+' /etc/nginx/nginx.conf /etc/nginx/sites-enabled \
  /etc/nginx/conf.d | awk '$NF !~ /^(127\.|0\.0\.0\.0:)/ { print "listen=" $NF }' | sort -u
# The ports of other sites. The package's default site is marked, because the role may disable it.
grep -RsoE --exclude='zz-rolecall-*' '^[^#]*\blisten\s+[^#]*' /etc/nginx/nginx.conf /etc/nginx/sites-enabled /etc/nginx/conf.d | awk '{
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
exit 0
