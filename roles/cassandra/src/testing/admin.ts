import { execFile } from 'node:child_process';
import { join } from 'node:path';
import type { TlsOptions } from 'node:tls';
import { build } from 'esbuild';
import type { Settings } from '../host/settings.ts';
import { ADMIN } from '../paths.ts';
import { FakeCassandra } from './fake-cassandra.ts';
import { FakeCassandraHost, type Ran } from './fake-host.ts';
import { serve } from './fake-server.ts';
import { MEMBER_SETTINGS } from './simulated-member.ts';

const entryPoints = [join(import.meta.dirname, 'admin-main.ts')];
const { outputFiles } = await build({ entryPoints, bundle: true, platform: 'node', target: 'node22', write: false });

/** Installs the real host program, with its absolute paths pointing into the fake host. */
export function installAdmin(host: FakeCassandraHost, settings: Partial<Settings> = {}): void {
  host.write('admin.cjs', outputFiles[0]?.text.replace(/"(?=\/(etc|var|usr|run)\/)/g, `"${host.folder}`) ?? '');
  host.write('admin.json', JSON.stringify({ ...MEMBER_SETTINGS, javaHome: host.inside('java'), ...settings }));
  host.program(ADMIN, `exec ${process.execPath} ${host.folder}/admin.cjs ${host.folder}/admin "$@"`);
}

export const runAdmin = (
  host: FakeCassandraHost,
  args: readonly string[],
  input: string | Buffer = '',
  variables: object = {},
): Promise<Ran> =>
  new Promise((resolve) => {
    const env = { ...variables, PATH: `${host.inside('/usr/local/bin')}:${process.env.PATH}` };
    const child = execFile(host.inside(ADMIN), args, { env }, (_, stdout, stderr) =>
      resolve({ status: child.exitCode, stdout, stderr }),
    );
    child.stdin?.on('error', () => undefined).end(input);
  });

/** Starts a fake Cassandra, and creates a host whose program connects to it. */
export async function startMember(tls?: TlsOptions) {
  const host = new FakeCassandraHost();
  const cassandra = new FakeCassandra();
  const server = await serve(cassandra, tls);
  const client = { address: '127.0.0.1', port: server.port, tls: tls !== undefined };
  installAdmin(host, { client });
  const stop = (): void => {
    server[Symbol.dispose]();
    host[Symbol.dispose]();
  };
  return { host, cassandra, client, server, [Symbol.dispose]: stop };
}
export type StartedMember = Awaited<ReturnType<typeof startMember>>;
