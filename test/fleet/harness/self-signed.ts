import { execFileSync } from 'node:child_process';
import { succeed } from './commands.ts';
import type { Fleet } from './fleet.ts';

/** Creates a self-signed certificate for `name`, as the secrets `NAME/certificate` and `NAME/key`. */
export async function addSelfSigned(fleet: Fleet, name: string): Promise<void> {
  const request = 'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 3650 -keyout -'.split(' ');
  const pem = execFileSync('openssl', [...request, '-subj', `/CN=${name}`], { encoding: 'utf8', stdio: 'pipe' });
  const [key = '', certificate = ''] = pem.split(/(?=-----BEGIN CERTIFICATE)/);
  await succeed(fleet, ['secrets', 'set', `${name}/key`], { input: key });
  await succeed(fleet, ['secrets', 'set', `${name}/certificate`], { input: certificate });
}
