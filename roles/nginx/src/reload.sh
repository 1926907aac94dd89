#!/bin/bash
# Reloads nginx, and fails unless the status server of each use shows that its file is loaded.
set -eu -o pipefail

# usage: is_loaded FILE    Asks the status server, which is the last one in the file.
is_loaded() {
  local port digest
  port=$(sed -n 's/^ *listen 127\.0\.0\.1:\([0-9]*\);$/\1/p' "$1" | tail -n 1)
  digest=$(sed -n 's|.*location = /configuration { return 200 \([0-9a-f]*\); }$|\1|p' "$1")
  exec 3<>"/dev/tcp/127.0.0.1/$port" || return 1
  printf 'GET /configuration HTTP/1.0\r\n\r\n' >&3
  [ "$(timeout 2 tail -n 1 <&3)" = "$digest" ]
}

are_all_loaded() {
  local file
  for file in /etc/nginx/{sites-enabled,conf.d}/zz-rolecall-*.conf; do
    [ ! -e "$file" ] || (is_loaded "$file") 2>/dev/null || return 1
  done
}

systemctl reload nginx
for _ in {1..100}; do
  if are_all_loaded; then
    exit 0
  fi
  sleep 0.1
done
grep -sF '[emerg]' /var/log/nginx/error.log | tail -n 3 >&2 || true
echo 'nginx is still running with its previous configuration. Some changes, such as another address for a port or the key of a shared zone, need "systemctl restart nginx".' >&2
exit 1
