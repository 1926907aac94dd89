#!/bin/sh
# Exits with 0 if the host needs a reboot: a package requested one, a newer kernel is installed, or running processes
# still use libraries that have been replaced.
[ -e /run/reboot-required ] && exit 0

if [ -e /etc/redhat-release ] && [ ! -e /etc/debian_version ]; then
  # As in `dnf needs-restarting -r`, a core package counts if it was installed in this boot.
  booted=$(awk '$1 == "btime" { time = $2 } END { printf "%d", time + $22 / 100 + 1 }' /proc/stat /proc/1/stat)
  grep -hsE '^[[:alnum:]_][[:alnum:]_.+-]*[[:space:]]*$' /etc/dnf/plugins/needs-restarting.d/*.conf | tr -d '\r' |
    xargs rpm -q --qf '%{INSTALLTIME}\n' kernel-core kernel-rt-core kernel-64k-core kernel-uek glibc linux-firmware systemd dbus \
      dbus-broker dbus-daemon microcode_ctl |
    awk -v "booted=$booted" -v "now=$(date +%s)" '/^[0-9]+$/ && $1 > booted && $1 <= now { found = 1 } END { exit !found }' && exit 0
  exec grep -qsE ' /(usr/)?lib(64)?/[^ ]*\.so[.0-9]*(;[0-9a-f]+)? \(deleted\)$' /proc/[0-9]*/maps
fi

running=$(uname -r)
if [ -e "/boot/vmlinuz-$running" ]; then
  # Extract the flavour, e.g. `cloud-amd64` from 6.1.0-37-cloud-amd64.
  flavour=$(printf %s "$running" | sed 's/^[0-9][^-]*\(-[0-9][0-9]*\)\{0,1\}-//')
  newest=$(find /boot -maxdepth 1 -name "vmlinuz-*[0-9]-$flavour" | sort -V | tail -n 1)
  [ "$newest" = "/boot/vmlinuz-$running" ] || exit 0
fi

# -s, because a process may exit during the scan.
grep -qsE ' /(usr/)?lib/[^ ]*\.so[.0-9]* \(deleted\)$' /proc/[0-9]*/maps
