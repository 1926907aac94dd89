#!/bin/sh
# usage: upgrade MIN_PACKAGE none|replaced|kept
# Fails if installing the role's packages would upgrade an existing server or its data. The second argument is what
# happens to this host's data. It runs just before apt, because the same apply may add a repository.
# shellcheck disable=SC2154
minimum=$1 data=$2
series() { printf '%s\n' "${1#*:}" | sed -n 's/^\([0-9]*\.[0-9]*\).*/\1/p'; }
configured() { sed -n "s/^[[:blank:]]*$1[[:blank:]][[:blank:]]*//Ip" "/etc/$engine/$engine.conf" 2>/dev/null | tail -n 1 | tr -d "\"'\\r" | sed 's/[[:blank:]]*$//'; }

server=$(installed_version "$engine-server")
if [ -n "$server" ]; then
  if is_older "$server" "$minimum"; then
    [ "$data" = none ] || die "$engine-server $server is too old for this role, and may have data. Back up its data directory, upgrade the package yourself, then apply again."
    exit 0
  fi
  [ -z "$(installed_version "$engine-sentinel")" ] || exit 0
  # Sentinel and the server both depend on the exact version of the tools package.
  offered=$(candidate_version "$engine-sentinel")
  [ -n "$offered" ] && [ "$(series "$offered")" != "$(series "$server")" ] || exit 0
  die "Installing $engine-sentinel $offered would change $engine-server from $(series "$server") to $(series "$offered"). To keep $(series "$server"), create /etc/apt/preferences.d/$engine with the lines 'Package: $engine*', 'Pin: version ${server%%.*}.$(series "$server" | cut -d. -f2).*' and 'Pin-Priority: 990'. Or back up its data directory and upgrade the package yourself."
fi

# Data can outlive its package. A snapshot starts with the version that wrote it.
[ "$data" = kept ] || exit 0
dir=$(configured dir) dump=$(configured dbfilename) aof_dir=$(configured appenddirname)
dir=${dir:-/var/lib/$engine}
major=$(for file in "$dir/${dump:-dump.rdb}" "$dir/${aof_dir:-appendonlydir}"/*.rdb; do
  head -c 40 "$file" 2>/dev/null | tr -c 'a-z0-9.-' ' ' | sed -n "s/.*$engine-ver  *\([0-9]*\)\..*/\1\n/p"
done | sort -n | tail -n 1)
[ -n "$major" ] || exit 0
offered=$(series "$(candidate_version "$engine-server")")
[ -n "$offered" ] && [ "${offered%.*}" -gt "$major" ] && [ ! -d "$dir.version-$major" ] || exit 0
die "$dir has data of $product $major, but apt would install $offered. Pin version $major in /etc/apt/preferences.d, or keep a copy with: cp -a $dir $dir.version-$major"
