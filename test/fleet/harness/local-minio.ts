import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { artifact } from '../../artifacts/artifact.ts';

/** A MinIO server on this machine's loopback interface. */
export interface LocalMinio {
  readonly account: { readonly url: string; readonly accessKey: string; readonly secretKey: string };
  /** The path of mc. In `directory`, its configuration calls the server `here`. */
  readonly client: string;
  readonly directory: string;
  /** Runs a script in which `mc` is configured. */
  sh(script: string): string;
  stop(): Promise<void>;
}

async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await once(server.close(), 'close');
  return port;
}

export async function startLocalMinio(directory: string): Promise<LocalMinio> {
  const [program, client] = [(await artifact('minio')).path, (await artifact('mc')).path];
  const address = `127.0.0.1:${await freePort()}`;
  const account = { url: `http://${address}`, accessKey: 'root', secretKey: 'root-password' };
  mkdirSync(`${directory}/drive`, { recursive: true });
  const aliases = { here: { ...account, api: 'S3v4', path: 'auto' } };
  writeFileSync(`${directory}/config.json`, JSON.stringify({ version: '10', aliases }));
  const env = {
    HOME: directory,
    MINIO_UPDATE: 'off',
    MINIO_BROWSER: 'off',
    MINIO_CI_CD: '1',
    MINIO_ROOT_USER: account.accessKey,
    MINIO_ROOT_PASSWORD: account.secretKey,
    MINIO_KMS_SECRET_KEY: `test:${Buffer.alloc(32, 1).toString('base64')}`,
  };
  const server = spawn(program, ['server', '--address', address, `${directory}/drive`], { env, stdio: 'ignore' });
  const exited = once(server, 'exit');
  const sh = (script: string): string =>
    execFileSync('bash', ['-ec', `mc() { ${client} -C ${directory} --json "$@"; }; ${script}`], {
      cwd: directory,
      encoding: 'utf8',
      timeout: 300_000,
    });
  const stop = async (): Promise<void> => {
    server.kill('SIGKILL');
    await exited;
  };
  try {
    sh('mc ready here');
  } catch (error) {
    await stop();
    throw error;
  }
  return { account, client, directory, sh, stop };
}
