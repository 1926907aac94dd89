#!/bin/bash
# usage: unguarded-mounts GUARD-RECORD [DATA-PATH…]
# Prints each volume in fstab that a container writes to, and that the start guard does not cover.

# A query cannot ask systemd for the engine's options. The guard's record lists the data root last.
root=$(sed -n '${/^\//p}' "$1" 2>/dev/null)
root=${root:-/var/lib/docker}
shift
disks=$(findmnt --fstab --list --noheadings --types notmpfs,proc,sysfs,devpts --output TARGET | grep '^/.')

# Reads paths, and prints the volumes that they are on or contain.
volumes_of() {
  xargs -r -d '\n' realpath -m | disks=$disks awk '
    BEGIN { count = split(ENVIRON["disks"], disks, "\n") }
    {
      own = ""
      for (i = 1; i <= count; i++) {
        if (index(disks[i], $0 "/") == 1) print disks[i]
        else if (index($0 "/", disks[i] "/") == 1 && length(disks[i]) > length(own)) own = disks[i]
      }
      if (own != "") print own
    }'
}

{
  grep -ohsE '"Source":"[^"]+","Destination":"[^"]+","RW":true,"Name":""' "$root"/containers/*/config.v2.json
  grep -ohsE '"MountDevice":"/[^"]+"' "$root"/volumes/*/opts.json
} | cut -d '"' -f 4 | volumes_of | grep -vxF -- "$(printf '%s\n' "$root" "$@" | volumes_of)" | sort -u
