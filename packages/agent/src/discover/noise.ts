const anyOf = (prefix: string, ...lines: readonly string[]): RegExp => new RegExp(`^${prefix}(${lines.join('|')})$`);

/** Paths that identify the machine, are derived from other files, or are inspected separately. */
export const GENERATED = anyOf(
  '/(etc|opt)/',
  'rolecall(-firewall|-containers)?|.*/rolecall-(agent.service|steps.slice)|needrestart/conf.d/.*rolecall.*',
  '(passwd|group|g?shadow|sub[ug]id)-?|.pwd.lock|.updated|.*[.](dpkg|ucf)-(old|dist|new)|.*[.]rpm(new|save)|.*/__pycache__',
  'hostname|mailname|machine-id|adjtime|mtab|ld.so.cache|shells|mailcap|aliases.db|.?resolv.conf.systemd-resolved.bak',
  'ssh/ssh_host_.*|ssl/certs/(ca-certificates.crt|java|[0-9a-f]{8}[.][0-9])|ssl/.*/ssl-cert-snakeoil.*|pki/ca-trust/extracted',
  'ca-certificates.conf|alternatives|rc[0-6S].d|console-setup|lvm/(archive|backup)|udev/hwdb.bin|selinux/targeted|[.]git',
  'apt/apt.conf.d/01autoremove-kernels|.*/[0-9]+-cloud-init[.](yaml|conf)|cloud/cloud.cfg.d/90_dpkg.cfg',
  'python3/debian_config|runit/runsvdir',
);

/** Packages that installers and cloud images mark as manually installed. */
export const IMAGE_PACKAGES = anyOf(
  '',
  '(linux-|grub|shim|cloud-|ubuntu-|task-|firmware-|initramfs-|systemd|kernel).*',
  'apparmor|needrestart|netplan.io|rsyslog|ufw|unattended-upgrades|openssh-server|sudo',
);

/** Files that installation scripts copy from a template. */
export const templatesOf = (path: string): readonly string[] => {
  const name = path.slice(path.lastIndexOf('/') + 1);
  return ['base-files', 'libc-bin', 'openssh', 'readline', 'ufw', 'ufw/iptables', 'unattended-upgrades'].map(
    (directory) => `/usr/share/${directory}/${name}`,
  );
};

/** Files that installers write, and the lines that they contain by default. Comments are ignored. */
export const DEFAULT_LINES: readonly (readonly [RegExp, RegExp])[] = [
  [
    anyOf(
      '/etc/',
      'environment|fstab|hosts.(allow|deny)|modules|locale.gen|locale.conf|default/locale|security/opasswd|apparmor.d/.*|apt/sources.list',
    ),
    /^(PATH="\/usr\/local\/sbin:[a-z/:]*(games|snap\/bin)"|LANG="?C.UTF-8"?|\S+\s+\/(boot\S*)?\s.*)$/,
  ],
  [
    /^\/etc\/apt\/sources.list/,
    /^(deb(-src)?|URIs:) https?:\/\/[\w.]+\.(debian.org|ubuntu.com)\/|^(Types|Suites|Components|Signed-By):/,
  ],
  [/^\/etc\/timezone$/, /^(Etc\/)?UTC$/],
  [/^\/etc\/networks$/, /^(default|loopback|link-local)\s/],
  [/^\/etc\/nsswitch.conf$/, /^\w+:(\s+(files|systemd|db|dns|nis|compat|myhostname|resolve|\[!UNAVAIL=return\]))+$/],
  [
    /^\/etc\/pam.d\/common-/,
    /(\[success=1 (new_authtok_reqd=done )?default=ignore\]|required)\s+pam_unix.so( (nullok|obscure|yescrypt|sha512))*$|requisite\s+pam_deny|(required|\[default=1\])\s+pam_permit|optional\s+pam_(systemd|cap|umask)/,
  ],
];

/** The links that installation scripts create, with their packaged targets. Deleting one turns something off. */
export const DEFAULT_LINKS: readonly (readonly [link: string, target: string])[] = [
  '/etc/nginx/sites-enabled/default',
  '/etc/apache2/sites-enabled/000-default.conf',
].map((link) => [link, link.replace('-enabled', '-available')]);

/** Whether an installation script would have created this link. */
export const isGeneratedLink = (path: string, target: string): boolean =>
  /\/zoneinfo\/(Etc\/)?UTC$|^\/usr\/share\/(ca-certificates|fontconfig)\/|^\/etc\/alternatives\/|\/run\/systemd\/resolve\//.test(
    target,
  ) ||
  /^\/(usr\/local\/man|etc\/(dpkg\/origins\/default|default\/locale|vconsole.conf))$/.test(path) ||
  (/\/systemd\/system\/(getty@|remote-fs|systemd-)/.test(target) && path.startsWith('/etc/systemd/'));
