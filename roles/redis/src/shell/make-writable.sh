#!/bin/sh
# usage: make-writable DIR USER GROUP [FILE...]
# Gives DIR to the user and the group, and lets the user write there.
# The user also gets each FILE in DIR, because the agent does not edit root's files in another user's directory.
set -e
directory=$1 user=$2 group=$3
shift 3
# If others can write to the directory, they could have put any file there.
if [ -n "$(find -H "$directory" -maxdepth 0 -user root ! -perm /022)" ]; then
  for file; do
    if [ -f "$file" ] && [ ! -L "$file" ]; then chown "$user" "$file"; fi
  done
fi
chown "$user:$group" "$directory"
chmod u+rwx "$directory"
