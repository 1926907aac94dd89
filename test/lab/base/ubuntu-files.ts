import type { UbuntuSuite } from './suite.ts';

const RELEASES = {
  jammy: { version: '22.04', point: '22.04.5', name: 'Jammy Jellyfish' },
  noble: { version: '24.04', point: '24.04.3', name: 'Noble Numbat' },
  resolute: { version: '26.04', point: '26.04', name: 'Resolute Raccoon' },
} as const;

function osRelease(suite: UbuntuSuite): string {
  const { version, point, name } = RELEASES[suite];
  return `PRETTY_NAME="Ubuntu ${point} LTS"
NAME="Ubuntu"
VERSION_ID="${version}"
VERSION="${point} LTS (${name})"
VERSION_CODENAME=${suite}
ID=ubuntu
ID_LIKE=debian
HOME_URL="https://www.ubuntu.com/"
SUPPORT_URL="https://help.ubuntu.com/"
BUG_REPORT_URL="https://bugs.launchpad.net/ubuntu/"
PRIVACY_POLICY_URL="https://www.ubuntu.com/legal/terms-and-policies/privacy-policy"
UBUNTU_CODENAME=${suite}
`;
}

/**
 * cloud-init config that rewrites /etc/hosts on each boot, as most clouds do. It reads only the seed on disk, so it
 * never contacts a metadata service, and it runs only the modules that tests depend on.
 */
const CLOUD = `datasource_list: [NoCloud]
datasource: {NoCloud: {fs_label: null}}
network: {config: disabled}
manage_etc_hosts: true
cloud_init_modules: [write-files, set_hostname, update_hostname, update_etc_hosts]
cloud_config_modules: [runcmd]
cloud_final_modules: [scripts-user]
`;

const LOGROTATE = `# see "man logrotate" for details

# global options do not affect preceding include directives

# rotate log files weekly
weekly

# use the adm group by default, since this is the owning group
# of /var/log/.
su root adm

# keep 4 weeks worth of backlogs
rotate 4

# create new (empty) log files after rotating old ones
create

# packages drop log rotation information into this directory
include /etc/logrotate.d
`;

/** The origins from Ubuntu's package. The placeholders are expanded by unattended-upgrades. */
const UPGRADES = `Unattended-Upgrade::Allowed-Origins {
	"\${distro_id}:\${distro_codename}";
	"\${distro_id}:\${distro_codename}-security";
	"\${distro_id}ESMApps:\${distro_codename}-apps-security";
	"\${distro_id}ESM:\${distro_codename}-infra-security";
};
Unattended-Upgrade::DevRelease "auto";
`;

const SYSLOG = `$FileOwner syslog
$FileGroup adm
$FileCreateMode 0640
$DirCreateMode 0755
$Umask 0022
$PrivDropToUser syslog
$PrivDropToGroup syslog
`;

/** A dummy for the SSH key that a cloud installs in its VMs. */
const KEY = `ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAI${'B'.repeat(43)} cloud`;

/** The key options with which cloud-init blocks root logins and names the user to log in as. */
const NOT_ROOT = `no-port-forwarding,no-agent-forwarding,no-X11-forwarding,command="echo 'Please login as the user \\"ubuntu\\" rather than the user \\"root\\".';echo;sleep 10;exit 142"`;

/** Returns the files that differ from Debian's in an Ubuntu cloud image, by path. */
export const ubuntuFiles = (suite: UbuntuSuite): Readonly<Record<string, string>> => ({
  'usr/lib/os-release': osRelease(suite),
  'etc/lsb-release': `DISTRIB_ID=Ubuntu\nDISTRIB_RELEASE=${RELEASES[suite].version}\nDISTRIB_CODENAME=${suite}\n`,
  'etc/logrotate.conf': LOGROTATE,
  'etc/rsyslog.d/20-ubuntu.conf': SYSLOG,
  ...(suite === 'resolute' && {
    // Debian 13's unit does not let rsyslog change its user.
    'etc/systemd/system/rsyslog.service.d/ubuntu.conf': '[Service]\nCapabilityBoundingSet=CAP_SETUID CAP_SETGID\n',
  }),
  'etc/apt/apt.conf.d/50unattended-upgrades': UPGRADES,
  'etc/cloud/cloud.cfg.d/90_dpkg.cfg': CLOUD,
  'etc/cloud/ds-identify.cfg': 'datasource: NoCloud\n',
  'var/lib/cloud/seed/nocloud/meta-data': 'instance-id: i-lab\n',
  'var/lib/cloud/seed/nocloud/user-data': '#cloud-config\n{}\n',
  'etc/sudoers.d/90-cloud-init-users': '# User rules for ubuntu\nubuntu ALL=(ALL) NOPASSWD:ALL\n',
  'root/.ssh/authorized_keys': `${NOT_ROOT} ${KEY}\n`,
  'home/ubuntu/.ssh/authorized_keys': `${KEY}\n`,
  // On Ubuntu, needrestart automatically restarts services that use replaced libraries.
  'etc/needrestart/conf.d/ubuntu.conf': `$nrconf{restart} = 'a';\n`,
  // Without this, systemd-tmpfiles would remove the group's write permission on each boot.
  'usr/lib/tmpfiles.d/00rsyslog.conf': 'z /var/log 0775 root syslog -\n',
  // Ubuntu's compiled-in defaults.
  'etc/systemd/resolved.conf.d/ubuntu.conf': '[Resolve]\nLLMNR=no\nMulticastDNS=no\n',
  // Keep lab hosts from contacting public NTP servers.
  'etc/systemd/timesyncd.conf.d/lab.conf': '[Time]\nNTP=\nFallbackNTP=\n',
});
