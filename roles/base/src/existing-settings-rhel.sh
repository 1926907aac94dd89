# shellcheck shell=sh
# Follows existing-settings.sh on the RHEL family.
nftables=/etc/sysconfig/nftables.conf
# shellcheck disable=SC2046 # An include may be a pattern.
print_firewalls iptables "$nftables" $(sed -n 's/^ *include "\(.*\)".*/\1/p' "$nftables" 2>/dev/null)

if [ ! -e /etc/systemd/system/rolecall-security-updates.timer ] && ls /etc/systemd/system/*.wants/dnf-automatic*.timer >/dev/null 2>&1; then
  echo 'upgrades other'
fi
# The role's firewall would close whatever else was opened in firewalld.
if [ ! -e /etc/rolecall-firewall/base.nft ] && is_enabled firewalld; then
  {
    grep -rhsE --include='*.xml' '<(service|port|protocol|source|rule|forward-port|passthrough)\b|"ACCEPT"' /etc/firewalld || true
    grep -rhs --include='*.xml' --exclude=public.xml '<interface' /etc/firewalld || true
    grep -rhsi '^zone=.' /etc/NetworkManager/system-connections /etc/sysconfig/network-scripts | tr -d '"'
    grep -s '^DefaultZone=' /etc/firewalld/firewalld.conf || true
  } | grep -qvE '<service name="(ssh|dhcpv6-client|cockpit)"/>|=public$' && echo 'firewall customized-firewalld'
fi
exit 0
