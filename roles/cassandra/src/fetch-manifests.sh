#!/bin/sh
# usage: fetch-manifests SEAL PROGRAM ID MEMBER…
# Prepares a restore from a repository, before the role is installed. Writes SEAL like that of a backup on the controller,
# and next to it:
#   parts/MEMBER       every manifest
#   MEMBER.manifest    the number of bytes that this host needs from each part
#   tokens             the tokens that this host takes over, if the ring has the same shape
# partitioner, keyspaces, shape and position come from the environment. See restore-repository.ts.
# shellcheck disable=SC2154
set -eu
export LC_ALL=C
umask 077
seal=$1 directory=${1%/*} program=$2 id=$3
shift 3

note() { sed -n "s/^note $1 //p" "parts/$2"; }
# Prints RACK_SIZE TOKEN_COUNT MEMBER, ordered by the size of the rack, its name, and the member's name.
old_ring() {
  for member; do
    echo "$member $(note tokens "$member" | awk -F , '{ print NF }') $(note rack "$member" | tr ' ' _)"
  done | awk '{ size[$3]++; rack[NR] = $3; rest[NR] = $2 " " $1 }
    END { for (i = 1; i <= NR; i++) print size[rack[i]], rest[i], rack[i] }' | sort -k 1,1n -k 4,4 -k 3,3 | cut -d ' ' -f 1-3
}
# Prints the size of a part's keyspaces that the site replicates differently. Every member imports these.
moved_bytes() {
  awk -v site=",$keyspaces," '
    $2 == "replication" && index(site, "," $3 ":") {
      moved[$3] = !(NF == 5 && /NetworkTopologyStrategy/ && index(site, "," $3 ":" ($4 ~ /^class=/ ? $5 : $4) ","))
    }
    $2 == "files" && sub(/.*\//, "", $3) && moved[$3] { bytes += $5 }
    END { printf "%.0f", bytes }' "parts/$1"
}

rm -rf "$directory"
mkdir -p "$directory/parts"
cd "$directory"
for member; do
  "$program" manifest "$id" "$member" "$directory/parts/$member"
  note tokens "$member" | grep -qxE '[0-9a-f,-]+' || die "The manifest of $member is damaged, or $id is not a backup of Cassandra."
done
[ "$(note partitioner "$1")" = "$partitioner" ] ||
  die "The backup needs the partitioner $(note partitioner "$1"), but the site has $partitioner."

# The members of a complete backup agree on all of this, except for the storage mode.
"$program" download "$id" "$1" schema "$directory/schema"
printf '%s\n' "datacenter=$(note datacenter "$1")" "version=$(note version "$1")" >whole
sed -En 's/^note mode (UPGRADING|NONE)$/mode=\1/p' parts/* | head -n 1 >about
tar -cf "$seal" schema whole about

ring=$(old_ring "$@")
: >tokens
if [ "$(echo "$ring" | cut -d ' ' -f 1,2 | paste -sd , -)" = "$shape" ]; then
  for member; do echo "note bytes $(moved_bytes "$member")" >"$member.manifest"; done
  set -- "$(echo "$ring" | sed -n "${position}s/.* //p")"
  note tokens "$1" >"$directory/tokens"
  echo "This host takes over the tokens of $1."
fi
for member; do cp "parts/$member" "$member.manifest"; done
