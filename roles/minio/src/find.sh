#!/bin/sh
# usage: find
# Lists the MinIO servers on this host that this role does not manage. Exits 1 if there are none.
#   runs UNIT DRIVES…    a running server, its unit or container, and its drive arguments
#   rests UNIT           a stopped unit that would start a server
set -u
own=/etc/minio/pools.yaml
unit=minio.service
units=/etc/systemd/system
is_managed_unit() { [ "$1" = "$unit" ] && grep -qs "$own" "$units/$unit"; }

run=$(
  grep -lsx minio /proc/[0-9]*/comm | while read -r each; do
    process=${each%/comm}
    words=$(tr '\0' '\n' <"$process/cmdline" 2>/dev/null)
    printf '%s\n' "$words" | grep -qx server || continue
    name=$(sed -n 's|.*/||p' "$process/cgroup" 2>/dev/null | tail -n 1)
    # An older server may still be running under the role's unit name.
    is_managed_unit "$name" && printf '%s\n' "$words" | grep -qxF "$own" && continue
    drives=$(printf '%s\n' "$words" | sed -E '1,/^server$/d; /^--?(certs-dir|config-dir|S|C)$/{N;d;}' |
      grep -E '^(https?:/)?/' | paste -sd ' ' -)
    echo "runs ${name:-none} $drives"
  done | sort -u
)
rest=$(
  for folder in "$units" /run/systemd/system /usr/local/lib/systemd/system /usr/lib/systemd/system /lib/systemd/system; do
    grep -lsE '^ExecStart=.*(/minio .*server|(docker|podman) .*minio)' "$folder"/*.service
  done | while read -r file; do
    name=${file##*/}
    [ ! -e "$units/$name.d/rolecall-replaced.conf" ] || continue
    is_managed_unit "$name" || printf '%s\n' "$run" | grep -q "^runs $name " || echo "rests $name"
  done | sort -u
)
[ -n "$run$rest" ] || exit 1
[ -z "$run" ] || printf '%s\n' "$run"
[ -z "$rest" ] || printf '%s\n' "$rest"
