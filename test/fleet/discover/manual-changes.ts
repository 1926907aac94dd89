const KEY = 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEB former@colleague';
const UNITS = '/etc/systemd/system';

/** Every planted secret contains this word. */
export const PLANTED = 'planted';

type Change = readonly [finding: string, script: string];

/** Changes that `discover --write` reproduces, with the start of the finding for each. */
export const LASTING: readonly Change[] = [
  ['package tree', 'apt-get install -y --no-install-recommends tree cron'],
  ['package curl', 'apt-mark hold curl'],
  [
    'repository /etc/apt/sources.list.d/own.sources',
    `printf 'Enabled: no\\nTypes: deb\\nURIs: file:/srv/own\\nSuites: ./\\n' >/etc/apt/sources.list.d/own.sources`,
  ],
  ['file /etc/apt/apt.conf.d/80own', `echo 'Acquire::Retries "2";' >/etc/apt/apt.conf.d/80own`],
  ['file /etc/bash.bashrc', 'echo "alias l=ls" >>/etc/bash.bashrc'],
  ['file /etc/issue.net', 'rm /etc/issue.net'],
  ['file /etc/environment', 'echo EDITOR=vi >>/etc/environment'],
  ['file /etc/ssh/sshd_config', 'echo "MaxSessions 5" >>/etc/ssh/sshd_config'],
  ['file /etc/shop/conf.d/extra.conf', 'mkdir -p /etc/shop/conf.d; echo "workers 4" >/etc/shop/conf.d/extra.conf'],
  ['file /etc/shop/db.ini', `echo "db_password = ${PLANTED}-one" >/etc/shop/db.ini`],
  ['file /etc/shop/plain', `echo ${PLANTED}-two >/etc/shop/plain; chmod 600 /etc/shop/plain`],
  ['file /etc/shop/tls.pem', `printf -- '-----BEGIN PRIVATE KEY-----\\n${PLANTED}-three\\n' >/etc/shop/tls.pem`],
  ['file /etc/shop/current', 'ln -s conf.d /etc/shop/current'],
  [
    `unit ${UNITS}/shop.service`,
    `printf '[Service]\\nExecStart=sleep infinity\\n[Install]\\nWantedBy=multi-user.target\\n' >${UNITS}/shop.service`,
  ],
  ['unit shop.service', 'systemctl enable --now shop'],
  [`unit ${UNITS}/shop.timer`, `printf '[Timer]\\nOnCalendar=yearly\\n' >${UNITS}/shop.timer`],
  [
    `unit ${UNITS}/cron.service.d/nice.conf`,
    `mkdir ${UNITS}/cron.service.d; printf '[Service]\\nNice=5\\n' >${UNITS}/cron.service.d/nice.conf; systemctl daemon-reload`,
  ],
  ['unit debug-shell.service', 'systemctl mask debug-shell'],
  ['unit fstrim.timer', 'systemctl disable --now fstrim.timer'],
  ['cron /etc/cron.d/hotfix', 'echo "0 0 30 2 * root true" >/etc/cron.d/hotfix'],
  ['cron /var/spool/cron/crontabs/root', 'echo "0 0 30 2 * true" | crontab -'],
  ['group deploy', 'groupadd -g 2000 deploy'],
  ['user alice', `useradd -m -u 2001 -G deploy -p '$6$${PLANTED}$four' alice`],
  ['key alice/SHA256:', `su alice -c 'umask 077; mkdir ~/.ssh; echo "${KEY}" >~/.ssh/authorized_keys'`],
  [
    'sudo /etc/sudoers.d/alice',
    'echo "alice ALL=(ALL) NOPASSWD: ALL" >/etc/sudoers.d/alice; chmod 440 /etc/sudoers.d/alice',
  ],
  ['sysctl /etc/sysctl.d/90-own.conf', 'echo net.ipv4.ip_nonlocal_bind=0 >/etc/sysctl.d/90-own.conf'],
  ['program /usr/local/bin/deploy', 'echo "#!/bin/sh" >/usr/local/bin/deploy; chmod +x /usr/local/bin/deploy'],
];

/** Changes that are only listed. */
export const OTHERS: readonly Change[] = [
  ['program /opt/vendor/tool', 'mkdir /opt/vendor; cp /bin/true /opt/vendor/tool'],
  ['user toor', 'useradd -o -u 0 -g 0 toor'],
  ['file /etc/hosts', 'echo "127.0.0.9 old-db" >>/etc/hosts'],
  ['user www-data', 'usermod -aG shadow www-data'],
  ['file /etc/pam.d/common-auth', 'sed -i /pam_deny/d /etc/pam.d/common-auth'],
  ['mount /mnt', 'mount -t tmpfs none /mnt'],
  ['sysctl net.ipv4.tcp_fin_timeout', 'sysctl -w net.ipv4.tcp_fin_timeout=17'],
  ['listener tcp/8123', 'systemd-run --socket-property=ListenStream=127.0.0.1:8123 true'],
];
