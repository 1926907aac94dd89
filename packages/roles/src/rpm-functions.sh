#!/bin/sh
# Prints the installed version of package $1, or nothing.
rpm_version() { rpm -q --qf 'version %{VERSION}-%{RELEASE}\n' "$1" | sed -n 's/^version //p'; }
# Succeeds if the file $1 is as its package shipped it.
rpm_shipped() { [ -f "$1" ] && rpm -qf --qf '[%{FILEDIGESTS}  %{FILENAMES}\n]' "$1" | grep -qxF "$(sha256sum "$1")"; }
# Succeeds if version $1 is older than $2.
rpm_older() { [ "$(A=$1 B=$2 rpm -E '%{lua: print(rpm.vercmp(os.getenv("A"), os.getenv("B")))}')" = -1 ]; }
