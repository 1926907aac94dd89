/** A missing name only makes a host wait for its turn, but a name too many would hide a user's service. */
const SYSTEM_SERVICES = [
  'systemd-.*|dbus(-broker)?|polkit|accounts-daemon|sshd?|crond?|anacron|atd|rsyslog|auditd|apparmor',
  'chronyd?|ntp(d|sec)?|NetworkManager|ModemManager|networkd-dispatcher|firewalld|nftables|ufw',
  'unattended-upgrades|packagekit|snapd|fwupd|irqbalance|multipathd|mdmonitor|udisks2|upower|acpid|tuned|haveged',
  'cloud-(init.*|config|final)|qemu-guest-agent|open-vm-tools|vmtoolsd|vgauthd?',
];

const PATTERN = new RegExp(`^(${SYSTEM_SERVICES.join('|')})(\\.(service|socket))?$`);

/** Whether a fresh server of a supported distribution may already run this service. */
export const isSystemService = (name: string): boolean => PATTERN.test(name);
