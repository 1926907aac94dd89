# shellcheck shell=sh
# Replaces the part of there.sh that reads apt's settings.
if [ ! -e /etc/systemd/system/rolecall-security-updates.timer ] && [ -e /usr/bin/dnf-automatic ]; then echo 'upgrades other'; fi
# The role's firewall would close whatever else was opened in firewalld.
if [ ! -e /etc/rolecall-firewall/base.nft ] && starts firewalld; then
  {
    grep -rhsE --include='*.xml' '<(service|port|protocol|source|rule|forward-port|passthrough)\b|"ACCEPT"' /etc/firewalld || true
    grep -s '^DefaultZone=' /etc/firewalld/firewalld.conf || true
  } | grep -qvE '<service name="(ssh|dhcpv6-client|cockpit)"/>|=public$' && echo 'firewall customized-firewalld'
fi
exit 0
