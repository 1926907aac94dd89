#!/bin/sh
# Prepares a node's keystore, and starts the server.
# shellcheck disable=SC2015,SC2086,SC2154 # See client.sh.

config=${founding%/*}
keystore_version=$config/keystore-version

running_version() { field "$(get "$here" '/_nodes/_local/http?filter_path=nodes.*.version' 2>/dev/null)" version; }

# The server cannot write to its configuration, so it fails to start with a keystore in an older format.
keystore_made() {
  [ "$(stat -c %G:%a "$keystore" 2>/dev/null)" = "$account:660" ] || return 1
  [ "$(cat "$keystore_version" 2>/dev/null)" = "$version" ] || [ "$(running_version)" = "$version" ]
}

# The keystore tool replaces the file, and refuses to if that would change its owner.
edit_keystore() {
  [ ! -e "$keystore" ] || chown "$(id -u)" "$keystore"
  edited=0
  "$keystore_program" "$@" || edited=$?
  [ ! -e "$keystore" ] || { chmod 660 "$keystore" && chgrp "$account" "$keystore"; }
  return "$edited"
}

is_newer() { [ "$1" != "$2" ] && [ "$(printf '%s\n' "$1" "$2" | sort -V | tail -n 1)" = "$1" ]; }

# An existing keystore keeps its entries.
make_keystore() {
  # The site has returned to the previous version, because the new one never started.
  last=$(cat "$keystore_version" 2>/dev/null) || :
  if [ -e "$keystore.before-$last" ] && is_newer "$last" "$version"; then mv "$keystore.before-$last" "$keystore"; fi
  rm -f "$keystore_version"
  if [ -s "$keystore" ]; then
    # The previous version cannot read an upgraded keystore.
    [ -e "$keystore.before-$version" ] || cp -p "$keystore" "$keystore.before-$version"
    edit_keystore upgrade </dev/null ||
      die "cannot read $keystore. Check that the server's Java works. If the keystore has a password, remove it with: (. $config/member.conf && $keystore_program passwd)"
  else
    rm -f "$keystore"
    edit_keystore create
  fi
  [ -z "${PASSWORD:-}" ] || printf %s "$PASSWORD" | edit_keystore add --stdin --force bootstrap.password
  write "$keystore_version" "$version"
}

majority() {
  set -- $masters
  echo $(($# / 2 + 1))
}

# usage: launch PROGRAM [ARGUMENT…]
# Starts the server. An unknown setting is fatal, so these depend on the modules that the archive includes.
launch() {
  if [ -z "$login" ] && [ -d "$home/modules/x-pack-security" ]; then
    # The packages' keystore has TLS passwords, which the server rejects unless TLS is explicitly on or off.
    set -- "$@" -Expack.security.enabled=false -Expack.security.http.ssl.enabled=false -Expack.security.transport.ssl.enabled=false
  fi
  [ -n "$login" ] || [ ! -d "$home/plugins/opensearch-security" ] || set -- "$@" -Eplugins.security.disabled=true
  # As in OpenSearch's own launcher. Without its native libraries, the first faiss index crashes the server.
  knn=$home/plugins/opensearch-knn/lib
  [ ! -d "$knn" ] || export LD_LIBRARY_PATH="${LD_LIBRARY_PATH:+$LD_LIBRARY_PATH:}$knn"
  case "$election:$*" in
    *"-E$initial="*) ;;
    # Not in the settings file, so that adding a node restarts no other. See host/cluster/quorum.ts.
    zen:*) set -- "$@" "-E$initial=$(majority)" ;;
    # The only master has no other to learn the cluster from after an upgrade from 6. The setting is ignored later.
    transitional:*) if [ "$masters" = "$name" ] && has_data; then set -- "$@" "-E$initial=$name"; fi ;;
  esac
  exec "$@"
}
