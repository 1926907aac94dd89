import { ProgramError } from '@rolecall/roles/program';
import { ROOT_ALIAS } from '../../paths.ts';
import type { Context } from './model.ts';
import { s3Client } from './s3-client.ts';
import { MinioServer } from './server.ts';

/** Runs mc in `directory`, which is where it writes exports. */
export async function mc({ run, settings }: Context, args: readonly string[], directory = settings.work) {
  const argv = ['env', '-C', directory, settings.client, '--config-dir', settings.clientDirectory, '--json', ...args];
  return (await run(argv, { environment: { TMPDIR: directory }, timeout: '1d' })).stdout;
}

/** Connects to the local server with mc's credentials, which always match the running server. */
export async function connect(context: Context): Promise<{ server: MinioServer; deployment: string; root: string }> {
  const { files, settings } = context;
  const { info, error } = JSON.parse(await mc(context, ['admin', 'info', ROOT_ALIAS]));
  if (!info?.deploymentID)
    throw new ProgramError(`MinIO is not ready on ${settings.host}: ${error ?? 'it is starting'}`);
  const alias = JSON.parse((await files.read(`${settings.clientDirectory}/config.json`)) ?? '').aliases[ROOT_ALIAS];
  context.redact(alias.secretKey);
  const authority = await files.read(`${settings.clientDirectory}/certs/CAs/authority.crt`);
  const client = s3Client({ ...alias, authority, region: info.region || 'us-east-1' });
  return { server: new MinioServer(context, client), deployment: info.deploymentID, root: alias.accessKey };
}
