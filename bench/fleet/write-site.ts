import { copyFileSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { nameOf } from './identity.ts';

/**
 * Writes a site with one small role on all hosts and returns its path. The content differs each time, so that a reused
 * store still sees a change.
 */
export function writeSite(folder: string, hosts: number): string {
  const names = Array.from({ length: hosts }, (_, index) => nameOf(index));
  const file = join(folder, 'site.ts');
  mkdirSync(folder, { recursive: true });
  writeFileSync(
    file,
    `import { defineRole, defineSite, file, z } from '@rolecall/roles';

const motd = defineRole({
  name: 'motd',
  params: z.object({ text: z.string() }),
  resources: ({ params }) => [file('/etc/motd', { content: params.text })],
});
const hosts = ${JSON.stringify(names)};

export default defineSite({
  name: 'fleet',
  hosts: Object.fromEntries(hosts.map((host) => [host, {}])),
  use: () => void motd.on(hosts, { text: 'Welcome since ${new Date().toISOString()}.\\n' }),
});
`,
  );
  return file;
}

/** Like `writeSite`, but with 5 roles and 200 resources on each host. */
export function writeRealisticSite(folder: string, hosts: number): string {
  const file = join(folder, 'realistic-site.ts');
  mkdirSync(folder, { recursive: true });
  copyFileSync(join(import.meta.dirname, 'realistic-roles.ts'), join(folder, 'realistic-roles.ts'));
  writeFileSync(
    file,
    `import { defineSite } from '@rolecall/roles';
import { roles } from './realistic-roles.ts';

const hosts = ${JSON.stringify(Array.from({ length: hosts }, (_, index) => nameOf(index)))};

export default defineSite({
  name: 'realistic',
  hosts: Object.fromEntries(hosts.map((host) => [host, {}])),
  use: () => {
    for (const role of roles) role.on(hosts, { release: '${new Date().toISOString()}' });
  },
});
`,
  );
  return file;
}
