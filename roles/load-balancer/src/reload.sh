#!/bin/bash
# usage: reload PORT
#
# Reloads HAProxy, and fails if it keeps the old configuration, for example because a port is in use. The metrics front
# end on PORT serves the digest of the running configuration.
config=/etc/haproxy/haproxy.cfg
started_at=$(date +%s)

systemctl reload haproxy || exit 1
wanted=$(sed -n 's|.* string \([0-9a-f]*\) if { path /configuration }$|\1|p' "$config")
serves_new_config() {
  exec 3<>"/dev/tcp/127.0.0.1/$1" || return 1
  printf 'GET /configuration HTTP/1.0\r\n\r\n' >&3
  timeout 2 cat <&3 | grep -q "^$wanted"
}
for ((i = 0; i < 50; i++)); do
  if (serves_new_config "$1") 2>/dev/null; then exit 0; fi
  sleep 0.2
done
echo 'HAProxy is still running with its previous configuration' >&2
journalctl -u haproxy --since "@$started_at" -o cat --no-pager | grep -F '[ALERT]' >&2
exit 1
