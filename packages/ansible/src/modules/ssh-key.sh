#!/bin/sh
# Usage: ssh-key USER FILE TYPE BITS COMMENT
# Generates a key pair for USER, protected by $PASSPHRASE.
set -eu
home=$(getent passwd "$1" | cut -d: -f6)
case "$2" in
  /*) file=$2 ;;
  *) file=$home/$2 ;;
esac
folder=$(dirname "$file")
[ -d "$folder" ] || mkdir -m 700 "$folder"
comment=${5:-ansible-generated on $(hostname)}
if [ -n "$4" ]; then
  ssh-keygen -q -t "$3" -b "$4" -C "$comment" -N "$PASSPHRASE" -f "$file"
else
  ssh-keygen -q -t "$3" -C "$comment" -N "$PASSPHRASE" -f "$file"
fi
"$(command -v gnuchown || echo chown)" -h "$1:$(id -g "$1")" "$folder" "$file" "$file.pub"
