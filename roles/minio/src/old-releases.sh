#!/bin/sh
# usage: old-releases UNIT…
# Prints the unit and the release of each of these servers that runs.
# A plan's queries have no privileges, so this uses neither systemctl nor /proc/PID/exe.
for unit; do
  grep -lsx minio /proc/[0-9]*/comm | while read -r each; do
    grep -qs "/$unit\$" "${each%/comm}/cgroup" || continue
    program=$(tr '\0' '\n' <"${each%/comm}/cmdline" | head -n 1)
    echo "$unit $("$program" --version | sed -n '1s/^minio version \([^ ]*\).*/\1/p')"
  done
done
