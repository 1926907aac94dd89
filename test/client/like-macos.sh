#!/bin/sh
# Usage: unshare --mount sh like-macos.sh DIRECTORY COMMAND...
# Runs a command without what macOS lacks: /proc, /sys, systemd and GNU tools. DIRECTORY must be empty, and its path short.
set -eu
scratch=$1
shift
modules=$(cd "$(dirname "$0")/../../node_modules" && pwd)
busybox=$(command -v busybox)

# Only tools that macOS has too, so not BusyBox's timeout, setpriv or sha256sum.
mkdir "$scratch/bin"
for name in awk basename cat chmod cp cut dirname false grep head id ln ls mkdir mv printenv rm sed sleep sort stty tail touch tr true uname wc; do
  ln -s "$busybox" "$scratch/bin/$name"
done
# Not BusyBox's sh and env, which prefer its own tools to the PATH.
for name in sh env bash zsh git npm ssh; do
  if path=$(command -v "$name"); then ln -s "$path" "$scratch/bin/$name"; fi
done
ln -s "$modules/.bin/node" "$scratch/bin/node"

# On macOS, TMPDIR is behind a symbolic link and has 49 bytes. Four more make up for Linux's longer socket paths.
mkdir "$scratch/private"
ln -s private "$scratch/var"
temporary=$scratch/var/T
while [ ${#temporary} -lt 52 ]; do temporary=${temporary}x; done
mkdir "$temporary"

# The Linux builds of ps and tsc need /proc, unlike those for macOS. They get it back in a namespace of their own.
# Arguments: the wrapper to write, the program, and the mount that covers it, if any.
with_proc() {
  cat >"$1" <<SCRIPT
#!/bin/sh
exec "$busybox" unshare -m /bin/sh -c '"$busybox" umount -l /proc ${3:-} && exec "\$0" "\$@"' "$2" "\$@"
SCRIPT
  chmod +x "$1"
}
with_proc "$scratch/bin/ps" "$(command -v ps)"
tsc=$(realpath "$modules"/@typescript/typescript-linux-*/lib/tsc)
with_proc "$scratch/tsc" "$tsc" "\"$tsc\""
mount --bind "$scratch/tsc" "$tsc"

# Node's Linux build reads its own path from this link. Nothing else is left of /proc.
mkdir -p "$scratch/proc/self" "$scratch/empty"
ln -s "$(realpath "$modules/.bin/node")" "$scratch/proc/self/exe"
if [ -d /run/systemd ]; then mount --bind "$scratch/empty" /run/systemd; fi
mount --bind "$scratch/empty" /sys
mount --bind "$scratch/proc" /proc

TMPDIR=$temporary/ PATH=$scratch/bin XDG_CACHE_HOME=$scratch/cache exec "$@"
