#!/bin/sh
# Installs two packages, runs a program from one, and offers updates for both in a local repository.
set -eu
mkdir -p /srv/updates
cd /srv/updates
for name in demo other; do
  mkdir -p "$name/DEBIAN" "$name/usr/bin"
  cp /bin/sleep "$name/usr/bin/$name"
  for version in 1.0-1 1.0-1+deb12u1; do
    printf 'Package: %s-bin\nSource: %s\nVersion: %s\nArchitecture: all\nMaintainer: test\nDescription: test\n' \
      "$name" "$name" "$version" >"$name/DEBIAN/control"
    dpkg-deb --build "$name" "$name.deb"
    if [ "$version" = 1.0-1 ]; then dpkg --install "$name.deb"; fi
  done
  cat "$name/DEBIAN/control" >>Packages
  printf 'Filename: ./%s.deb\nSize: %s\nSHA256: %.64s\n\n' "$name" "$(stat -c %s "$name.deb")" "$(sha256sum "$name.deb")" >>Packages
done
rm -f /etc/apt/sources.list.d/*
echo 'deb [trusted=yes] file:/srv/updates ./' >/etc/apt/sources.list
systemd-run --unit demo /usr/bin/demo infinity
