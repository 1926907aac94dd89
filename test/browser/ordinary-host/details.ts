import type { Details } from '@rolecall/protocol';

const MODULES = Array.from({ length: 80 }, (_, i) => `module_${i}`);

const UPDATE = { name: 'openssl', installed: '3.0.13-1', candidate: '3.0.15-1', security: true };

/** Returns the details that a typical virtual machine reports in addition to its facts (about 4 KB). */
export const detailsOf = (index: number): Details => ({
  reboot: { required: index % 10 === 0, packages: [], kernel: null },
  updates: {
    lists: '2026-12-01',
    ...(index % 7 === 1 ? { count: 1, security: 1, packages: [UPDATE] } : { count: 0, security: 0, packages: [] }),
  },
  ports: [22, 443, 9100].map((port) => ({
    transport: 'tcp',
    address: '0.0.0.0',
    port,
    unit: `service-${port}.service`,
  })),
  users: ['root', 'admin', 'deploy'].map((name, i) => ({
    name,
    uid: i * 1000,
    gid: i * 1000,
    home: `/home/${name}`,
    shell: '/bin/bash',
    password: 'locked',
    keys: [{ type: 'ssh-ed25519', fingerprint: `SHA256:${index}-${name}`.padEnd(50, 'x'), comment: name }],
  })),
  modules: MODULES,
  containers: [],
  certificates: [],
});
