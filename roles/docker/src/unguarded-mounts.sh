#!/bin/bash
# Prints each volume in fstab that a container writes to, and that has no guarded directory.
# Its arguments are a command that prints the guarded directories, beginning with the data root.
volumes_of() { xargs -r -d '\n' -n 1 findmnt --noheadings --first-only --output TARGET --target; }

mapfile -t directories < <("$@")
guarded=$(printf '%s\n' / "${directories[@]}" | volumes_of)
disks=$(findmnt --fstab --list --noheadings --types notmpfs,proc,sysfs,devpts --output TARGET)
grep -ohsE '"Source":"[^"]+","Destination":"[^"]+","RW":true,"Name":""' "${directories[0]:-/var/lib/docker}"/containers/*/config.v2.json |
  cut -d '"' -f 4 | sort -u | volumes_of | grep -xF -- "$disks" | grep -vxF -- "$guarded" | sort -u
