#!/bin/sh
# Installs an agent release. The main script sets the variables, and defines `fetch`, `say` and `back_up_file`.
# shellcheck disable=SC2154,SC2034

# Unpacks the Debian package $1 into $2. A minimal RHEL has neither dpkg, ar nor tar, but dnf needs Python.
extract() {
  if [ "$family" = debian ]; then
    dpkg-deb -x "$1" "$2"
    return
  fi
  "$python" -I -W ignore -c '
import sys, tarfile
with open(sys.argv[1], "rb") as package:
    package.seek(8)
    header = package.read(60)
    while not header.startswith(b"data.tar"):
        size = int(header[48:58])
        package.seek(size + size % 2, 1)
        header = package.read(60)
    tarfile.open(fileobj=package, mode="r|*").extractall(sys.argv[2])
' "$1" "$2"
}

# Prints the hash of the runtime package that this host unpacks fastest. Debian 11's dpkg and RHEL's Python lack zstd.
runtime_package() {
  if [ "$family" = debian ] && dpkg-deb --help | grep -qw zstd; then echo "$runtime_zstd"; else echo "$runtime"; fi
}

# Gives paths the labels that the SELinux policy has for them.
relabel() {
  if [ -e /sys/fs/selinux/enforce ] && command -v restorecon >/dev/null; then restorecon -R -i "$@"; fi
}

# Unpacks the agent and its Node runtime next to any existing releases.
unpack_release() {
  if [ ! -x "$runtime_folder/node" ]; then
    fetch "$(runtime_package)" "$work/runtime.deb"
    rm -rf "$root/.unpacked"
    extract "$work/runtime.deb" "$root/.unpacked"
    rm -f "$work/runtime.deb"
    mkdir -p "$root/runtime"
    rm -rf "$runtime_folder"
    mv "$root/.unpacked$runtime_folder" "$runtime_folder"
    rm -rf "$root/.unpacked"
    # The agent would create this directory with the label of its parent.
    [ "$family" = debian ] || mkdir -p "$root/libexec"
    relabel "$root"
    say "unpacked $runtime_folder"
    changed=yes
  fi
  if [ "$family" = rhel ] && ! "$runtime_folder/node" -e '' 2>"$work/error"; then
    head -n 5 "$work/error" >&2
    abort "$runtime_folder/node does not start: check that /opt is not mounted noexec, and that neither fapolicyd nor the SELinux boolean deny_execmem blocks it"
  fi
  if [ ! -e "$release_folder/node" ]; then
    fetch "$bundle" "$work/agent.cjs"
    mkdir -p "$release_folder"
    cp "$work/agent.cjs" "$release_folder/agent.cjs"
    # Do this last: the symlink marks the release as complete.
    ln -sfn "$runtime_folder/node" "$release_folder/node"
    say "unpacked $release_folder"
    changed=yes
  fi
}

switch_to() {
  ln -sfn "$1" "$root/.current"
  mv -T "$root/.current" "$root/current"
  say "$root/current now points to $1"
}

# usage: install_file PATH MODE CONTENT    Does nothing if the content is unchanged.
install_file() {
  printf '%s' "$3" >"$work/file"
  if [ -f "$1" ] && [ "$(sha256sum <"$work/file")" = "$(sha256sum <"$1")" ]; then return 0; fi
  back_up_file "$1"
  mkdir -p "$(dirname "$1")"
  cp "$work/file" "$1.rolecall-new"
  chmod "$2" "$1.rolecall-new"
  mv "$1.rolecall-new" "$1"
  relabel "$1"
  say "wrote $1"
  changed=yes
}
