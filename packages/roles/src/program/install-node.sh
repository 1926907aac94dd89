#!/bin/sh
# usage: install-node check|install AGENT_NODE DIRECTORY
# Gives host programs their own Node, so that they keep working when the agent is upgraded or removed.
set -eu
# The sync of uutils flushes every disk and ignores write errors.
if command -v gnusync >/dev/null; then sync() { gnusync "$@"; }; fi
task=$1
original=$(readlink -e "$2")
directory=$3

# The path of the agent's runtime contains its checksum.
if [ "$task" = check ]; then
  [ -x "$directory/node" ]
  [ "$(cat "$directory/origin")" = "$original" ]
  exit
fi

candidate=$directory/node.new
trap 'rm -f "$candidate"' EXIT
rm -f "$candidate"
# A hard link takes no space, but it would share the SELinux label of the original.
if [ -e /sys/fs/selinux/enforce ] || ! ln "$original" "$candidate" 2>/dev/null; then
  cp "$original" "$candidate"
  chmod 755 "$candidate"
fi
if ! "$candidate" -e ''; then
  echo "Node does not start from $directory: check that it is not mounted noexec, and that fapolicyd allows it" >&2
  exit 1
fi
sync "$candidate"
# mv refuses two links to the same file.
if [ "$(stat -c %i "$candidate")" != "$(stat -c %i "$directory/node" 2>/dev/null)" ]; then
  mv -f "$candidate" "$directory/node"
fi
sync "$directory"
printf '%s\n' "$original" >"$directory/origin"
