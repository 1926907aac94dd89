import type { ProgramContext } from '@rolecall/roles/program';
import { CONFIG, MEMBER_SETTINGS, PASSWORD } from '../../paths.ts';
import type { Transport } from './transport.ts';

/** The reset tool logs in through the file realm, and fails if its two files do not exist. */
export const PASSWORD_ADVICE = `Put the cluster's password in the site, or set the site's password on a node with: (. ${MEMBER_SETTINGS} && cd ${CONFIG} && touch users users_roles && $home/bin/elasticsearch-reset-password -u elastic -i)`;

/** Returns undefined if the file does not exist, as on a node without security. */
export async function readPassword({ files, redact }: ProgramContext, path = PASSWORD): Promise<string | undefined> {
  const password = (await files.read(path))?.replace(/\n$/, '');
  if (password !== undefined) redact(password);
  return password;
}

/**
 * Sends requests as `elastic`, unless they have their own login. If a change of the password is unfinished or was rolled
 * back, the cluster has another one than the site. See password.sh.
 */
export function withLogin(context: ProgramContext, transport: Transport): Transport {
  let preferred: Promise<string | undefined> | undefined;
  return async (request) => {
    if (request.login !== undefined) return transport(request);
    preferred ??= readPassword(context);
    const first = await preferred;
    if (first === undefined) return transport(request);
    const reply = await transport({ ...request, login: `elastic:${first}` });
    if (reply.status !== 401) return reply;
    for (const path of [PASSWORD, `${PASSWORD}.previous`, `${PASSWORD}.next`]) {
      const password = await readPassword(context, path);
      if (password === undefined || password === first) continue;
      const retried = await transport({ ...request, login: `elastic:${password}` });
      if (retried.status === 401) continue;
      preferred = Promise.resolve(password);
      return retried;
    }
    return reply;
  };
}
