#!/bin/sh
# Takes a node over from the unit that has run it so far.
# shellcheck disable=SC2154 # See client.sh.

# usage: config_copied DIRECTORY
config_copied() { [ "$(cat "$config/copied-from" 2>/dev/null)" = "$1" ]; }

# usage: copy_config DIRECTORY
# Copies what the server reads besides the files that the role writes: its keystore, certificates, users and word lists.
copy_config() {
  for entry in "$1"/*; do
    base=${entry##*/}
    case "$base" in elasticsearch.yml | opensearch.yml | jvm.options | jvm.options.d | log4j2.properties | password) continue ;; esac
    [ -e "$entry" ] || continue
    cp -a --backup=numbered "$entry" "$config/"
    chgrp -hR "$account" "$config/$base"
    # The original directory may have been their only protection.
    [ -L "$config/$base" ] || chmod -R g+rX,o= "$config/$base"
  done
  rm -f "$keystore_version"
  sync -f "$config"
  write "$config/copied-from" "$1"
}

# usage: handed_over UNIT
handed_over() {
  process=$(systemctl show --property MainPID --value "$1")
  if [ "$1" = elasticsearch.service ]; then
    [ "$process" = 0 ] || grep -qsa '/opt/elasticsearch/[^/]*/lib' "/proc/$process/cmdline"
  else
    [ "$process" = 0 ] && [ "$(readlink "/etc/systemd/system/$1")" = /dev/null ]
  fi
}

# usage: hand_over UNIT NODES
# Stops the old server. Any unit other than the role's is masked, so that two servers never share the data directory.
hand_over() {
  if [ "$2" -gt 1 ]; then
    "$cluster_program" drain-previous "$1" "$2"
  fi
  if [ "$1" != elasticsearch.service ]; then
    file=/etc/systemd/system/$1
    systemctl disable "$1"
    [ -L "$file" ] || [ ! -e "$file" ] || cp -p "$file" "$file.before-rolecall"
    ln -sf /dev/null "$file"
  fi
  systemctl stop "$1"
  systemctl daemon-reload
  # The server merges every log4j2.properties below its configuration directory.
  logging=$(cat "$config/copied-from" 2>/dev/null)/log4j2.properties || :
  case "$logging" in "$config"/*/*) [ ! -e "$logging" ] || mv "$logging" "$logging.before-rolecall" ;; esac
}
