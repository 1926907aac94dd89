#!/bin/sh
# Prints the existing settings that this role's defaults would shorten, lower or replace. Read-only.
set -eu
# Prints the files that this role does not manage, with comments stripped.
print_unmanaged() { # FILE…
  for file; do
    case $file in *rolecall*) ;; *) [ ! -f "$file" ] || sed 's/[#;].*//' "$file" ;; esac
  done
}

sed -n 's/\(.*\)=/own-journal \1 /p' /etc/systemd/journald.conf.d/60-rolecall.conf 2>/dev/null || true
print_unmanaged /etc/systemd/journald.conf /etc/systemd/journald.conf.d/*.conf |
  grep -qE '^[[:blank:]]*(System|Runtime)?Max(Use|RetentionSec|FileSec)=.' && echo 'journal set'
# Detect logs that a limit of three days or 1 GiB would delete.
if [ -n "$(find /var/log/journal -name '*.journal' -mtime +2 2>/dev/null | head -n 1)" ] ||
  [ "$(du -sk /var/log/journal 2>/dev/null | cut -f 1 || true)" -gt 1048576 ] 2>/dev/null; then
  echo 'journal held'
fi

if [ "$(readlink /etc/systemd/system/swap.target || true)" != /dev/null ] && ! systemd-detect-virt -cq; then
  awk 'NR > 1 { print "swap " $1 }' /proc/swaps
  print_unmanaged /etc/fstab | awk '$3 == "swap" { print "swap " $1 }'
fi

# Skip limits that this role already overrides, so that it keeps overriding them.
print_unmanaged /etc/security/limits.conf /etc/security/limits.d/*.conf | awk '$1 == "*" { print $3 }' | sort -u | while read -r item; do
  grep -qs " $item " /etc/security/limits.d/60-rolecall-=2a.conf || echo "limit $item"
done
# The hard limit on open files that sessions inherit from sshd, or from init if sshd is not running.
echo "files $(awk '$1 $2 $3 == "Maxopenfiles" { print $5 }' "/proc/$(pgrep -o sshd || echo 1)/limits")"

print_unmanaged /etc/sysctl.conf /etc/sysctl.d/*.conf | awk -F= 'NF > 1 { gsub(/[ \t]/, "", $1); sub(/^-/, "", $1); gsub("/", ".", $1); print $1 }' |
  sort -u | while read -r name; do [ -e "/etc/sysctl.d/60-rolecall-$name.conf" ] || echo "sysctl $name"; done
for name in kernel.unprivileged_bpf_disabled kernel.kptr_restrict; do
  echo "live $name $(cat "/proc/sys/$(echo $name | tr . /)" 2>/dev/null || true)"
done

[ ! -e /etc/ssh/sshd_config.d/00-rolecall.conf ] || echo 'ssh ours'

# Former admins who still have an account. See former-admins.ts.
{
  tr -d '"' </etc/sudoers.d/rolecall-admins | awk '$2 == "ALL=(ALL:ALL)" { print "admin", $1 }'
  cat /etc/rolecall-admins || true
} 2>/dev/null | while read -r state name; do
  if cut -d : -f 1 /etc/passwd | grep -qxF -- "$name"; then echo "account $state $name"; fi
done

is_enabled() { find /etc/systemd/system -path "*.wants/$1.service" 2>/dev/null | grep -q .; }

# usage: print_firewalls UNIT NFTABLES_FILE…
# Detects other firewalls. Skipped once this role's rules exist, because the operator has then chosen to run both.
print_firewalls() {
  [ ! -e /etc/rolecall-firewall/base.nft ] || return 0
  grep -qsi '^ENABLED=yes' /etc/ufw/ufw.conf && echo 'firewall ufw'
  for unit in "$1" shorewall; do is_enabled "$unit" && echo "firewall $unit"; done
  shift
  is_enabled nftables && grep -qsE '^[^#]*(drop|reject)' "$@" && echo 'firewall nftables'
  is_enabled netfilter-persistent && grep -qsE '^(:INPUT DROP|-A INPUT .*-j (DROP|REJECT))' /etc/iptables/rules.v4 &&
    echo 'firewall netfilter-persistent'
  return 0
}
