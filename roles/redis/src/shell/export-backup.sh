#!/bin/sh
# usage: export-backup FILE
# Writes a backup to FILE, and its manifest to FILE.manifest, also on a host whose scripts write no manifests yet.
# shellcheck disable=SC2154
set -eu
rm -f "$1.manifest"
summary=$("/usr/local/lib/rolecall/$engine-member" backup "$1")
echo "$summary"
[ ! -e "$1.manifest" ] || exit 0
echo "warning: this backup does not record which data set it is from, because the scripts of $product are outdated [code: backup_scripts_outdated]" >&2
printf '%s\n' 'format 1' 'identity unknown' "count keys ${summary% keys}" "note taken $(date -u +%Y-%m-%dT%H:%M:%S.%NZ)" >"$1.manifest"
