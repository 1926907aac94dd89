#!/bin/sh
# usage: look
# Detects a Cassandra that this role did not install. Read-only, and runs unprivileged. Prints one line per finding:
#   runs PID USER    a running server
#   keeps DIR        a data directory
#   left DIR         data of one of this role's members that has left its ring
set -u
# If the role is installed, the data is its own.
[ ! -e /etc/cassandra/node.conf ] || [ -e /etc/cassandra/taking-over ] || exit 0
if [ -e /var/lib/cassandra/left ]; then
  echo 'left /var/lib/cassandra'
  exit 0
fi

# Finds configuration files from the paths on stdin, which come from class paths, options and executables.
settings() {
  tr ' :=,"' '\n' | grep '^/' | sort -u | while read -r path; do
    home=$(dirname "$(dirname "$path")")
    for file in "${path#file://}" "$path/cassandra.yaml" "$path/conf/cassandra.yaml" "$home/conf/cassandra.yaml"; do
      case "$file" in */cassandra*.yaml) [ ! -f "$file" ] || echo "$file" ;; esac
    done
  done
}
# Prints a configuration's data directories. The default is inside the installation directory.
folders() {
  named=$(sed -n '/^data_file_directories:/,/^[^ #-]/{ /^[^ d-]/d; s/#.*//; p; }' "$1" 2>/dev/null | grep -o "/[^]\"', ]*")
  echo "${named:-$(dirname "$(dirname "$1")")/data/data}"
}
# Assume that an inaccessible directory contains data.
may_hold_data() {
  [ ! -d "$1/system" ] || return 0
  up=$1
  while [ ! -e "$up" ]; do up=$(dirname "$up"); done
  [ ! -x "$up" ]
}

running=''
for process in /proc/[0-9]*; do
  arguments=$({ tr '\0' '\n' <"$process/cmdline"; } 2>/dev/null) || continue
  # Match a whole argument, so that a process that searches for this name does not count.
  printf '%s\n' "$arguments" | grep -qxF org.apache.cassandra.service.CassandraDaemon || continue
  # Skip processes in containers.
  awk '/^NSpid:/ { exit NF > 2 }' "$process/status" || continue
  echo "runs ${process#/proc/} $(stat -c %U "$process")"
  running="$running $arguments"
done
{
  printf '%s\n' "$running"
  echo /etc/cassandra /etc/cassandra/conf /etc/cassandra/default.conf
  ls -d /opt/*/conf /usr/local/*/conf /srv/*/conf /opt/*/*/conf 2>/dev/null
  cat /etc/systemd/system/*assandra*.service /lib/systemd/system/*assandra*.service 2>/dev/null
} | settings | sort -u | while read -r file; do
  folders "$file" | while read -r folder; do ! may_hold_data "$folder" || echo "keeps $folder"; done
done | sort -u
[ ! -d /var/lib/cassandra/data/system ] || echo 'keeps /var/lib/cassandra/data'
