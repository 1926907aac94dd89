#!/bin/sh
# usage: find FLATTEN AUTHORITY URL…
# Lists the Elasticsearch and OpenSearch servers on this host that this role does not manage. Exits 1 if there are none.
#   runs USER UNIT       a running server, and its unit or container
#   rests UNIT           a stopped unit that would start a server
#   conf DIRECTORY       a running server's settings and keystore directory
#   file NAME [VALUE]    a setting in its file, as printed by the awk program FLATTEN
#   options FILE         a file with JVM options that the role would leave in effect
#   open                 it responds without a password
#   failed URL ERROR     a request that failed
#   unreplicated INDEX   an index without replicas
#   says WHAT JSON       information from the first of the given URLs that responds
set -u
flatten=$1
# shellcheck disable=SC2034 # find-replies.sh uses it.
authority=$2
shift 2
own=/usr/local/lib/rolecall/elasticsearch-member
unit=elasticsearch.service
units=/etc/systemd/system
is_managed() { [ "$1" = "$unit" ] && grep -qs "$own" "$units/$unit"; }

# Match on the command line. The role's server runs from a per-release directory, but an older server may still be
# running under the role's unit name.
running=$(
  grep -lsaE 'org\.(elasticsearch|opensearch)\.bootstrap' /proc/[0-9]*/cmdline | while read -r each; do
    process=${each%/cmdline}
    name=$(sed -n 's|.*/||p' "$process/cgroup" 2>/dev/null | tail -n 1)
    is_managed "$name" && grep -qsa '/opt/elasticsearch/[^/]*/lib' "$each" && continue
    echo "runs $(stat -c %U "$process") ${name:-no unit}"
  done | sort -u
)
stopped=$(
  for folder in "$units" /run/systemd/system /usr/local/lib/systemd/system /usr/lib/systemd/system /lib/systemd/system; do
    grep -lsE '^ExecStart=.*(bin/(elasticsearch|opensearch|systemd-entrypoint)( |$)|(docker|podman) .*(elasticsearch|opensearch))' "$folder"/*.service
  done | while read -r file; do
    name=${file##*/}
    [ "$(readlink "$units/$name")" != /dev/null ] || continue
    is_managed "$name" || printf '%s\n' "$running" | grep -q " $name\$" || echo "rests $name"
  done | sort -u
)
[ -n "$running$stopped" ] || exit 1
[ -z "$running" ] || printf '%s\n' "$running"
[ -z "$stopped" ] || printf '%s\n' "$stopped"
[ -n "$running" ] || exit 0
# Elasticsearch 8 has this option on its launcher, not on the server's own process.
cat /proc/[0-9]*/cmdline 2>/dev/null | tr '\0' '\n' | sed -nE 's/^-D(es|opensearch)\.path\.conf=//p' | sort -u | while read -r conf; do
  echo "conf $conf"
  for file in "$conf/elasticsearch.yml" "$conf/opensearch.yml"; do [ ! -e "$file" ] || awk "$flatten" "$file" || exit 2; done
done || exit 2
for file in /etc/elasticsearch/jvm.options.d/*.options; do
  [ ! -s "$file" ] || [ "${file##*/}" = heap.options ] || [ "${file##*/}" = s3-trust.options ] || echo "options $file"
done
