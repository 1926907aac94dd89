#!/bin/sh
# Usage: fetch check|get URL PATH [ALGORITHM:CHECKSUM]
# Checks that a file exists with the given checksum, or downloads it.
set -eu
url=$2
path=$3
# If PATH is a directory, use the URL's file name.
[ ! -d "$path" ] || path=${path%/}/$(basename "${url%%\?*}")
algorithm=${4%%:*}
wanted=${4#*:}
matches() { [ -z "$wanted" ] || [ "$("${algorithm}sum" "$1" | cut -d' ' -f1)" = "$wanted" ]; }
# Some file systems have no labels.
relabel() { [ ! -e /sys/fs/selinux/enforce ] || "$@" || true; }

if [ "$1" = check ]; then
  [ -e "$path" ] && matches "$path"
  exit
fi
part=$(mktemp "$path.XXXXXX")
trap 'rm -f "$part"' EXIT
if command -v curl >/dev/null; then
  curl -fsSL --retry 3 -o "$part" "$url"
elif command -v wget >/dev/null; then
  wget -q -O "$part" "$url"
else python3 -c 'import sys, urllib.request; urllib.request.urlretrieve(sys.argv[1], sys.argv[2])' "$url" "$part"; fi
matches "$part" || {
  echo "$url has another checksum than $4" >&2
  exit 1
}
if [ -f "$path" ]; then
  # Like Ansible, keep the permissions of the file that is replaced. Only root can keep its owner.
  [ "$(id -u)" != 0 ] || chown --reference="$path" "$part"
  chmod --reference="$path" "$part"
  relabel chcon --reference="$path" "$part"
  mv "$part" "$path"
else
  chmod 644 "$part"
  mv "$part" "$path"
  relabel /sbin/restorecon "$path"
fi
