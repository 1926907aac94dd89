#!/bin/bash
# usage: serving PORT   Prints the front ends for which the running HAProxy has a live back end.
set -euo pipefail
exec 3<>"/dev/tcp/127.0.0.1/$1"
printf 'GET /;csv;norefresh HTTP/1.0\r\n\r\n' >&3
timeout 3 cat <&3 | awk -F, '$2 == "BACKEND" && $18 ~ /^UP/ { print $1 }'
