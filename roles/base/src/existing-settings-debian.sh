# shellcheck shell=sh
# Follows existing-settings.sh on Debian and Ubuntu.
print_firewalls firewalld /etc/nftables.conf

[ ! -e /etc/apt/apt.conf.d/90rolecall-upgrades ] || echo 'upgrades ours'
# Dump apt's settings as they would be without this role's file.
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
mkdir "$work/parts"
cp /etc/apt/apt.conf.d/* "$work/parts/" 2>/dev/null || true
rm -f "$work/parts/90rolecall-upgrades"
echo "Dir::Etc::parts \"$work/parts\";" >"$work/conf"
APT_CONFIG=$work/conf apt-config dump | sed -nE 's/^(Unattended-Upgrade::(Allowed-Origins|Origins-Pattern)::|APT::Periodic::Unattended-Upgrade) "(.*)";$/apt \1 \3/p'
