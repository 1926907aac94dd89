import { type ConnectionOptions, checkServerIdentity } from 'node:tls';
import { type Files, messageOf, type ProgramContext, ProgramError } from '@rolecall/roles/program';
import { ACCEPTED_LOGIN, LOGIN } from '../../paths.ts';
import type { Settings, Verification } from '../settings.ts';
import { type Endpoint, unverifiedEndpoint } from './endpoint.ts';
import { isLoginRejected, type Session } from './session.ts';

async function readRequired(files: Files, path: string): Promise<string> {
  const text = await files.read(path).catch((error: unknown) => {
    throw new ProgramError(`cassandra-cql: ${messageOf(error)}`);
  });
  if (text === undefined) throw new ProgramError(`cassandra-cql: ${path}: No such file or directory`);
  return text;
}

async function readCredentials(files: Files, path: string): Promise<Buffer> {
  const lines = (await readRequired(files, path)).split('\n');
  const { user, password } = Object.fromEntries(lines.map((line) => line.split(/[ =](.*)/s)));
  if (user === undefined || password === undefined)
    throw new ProgramError(`cassandra-cql: ${path} must have the lines "user NAME" and "password PASSWORD"`);
  return Buffer.from(`\0${user}\0${password}`);
}

async function verifyingTls(files: Files, verification: Verification, address: string): Promise<ConnectionOptions> {
  const { caFile, verifyHostname, hostNames } = verification;
  const ca = await readRequired(files, caFile);
  // Given an empty CA, Node would trust the public ones.
  if (!ca.includes('CERTIFICATE-----'))
    throw new ProgramError(`cassandra-cql: ${caFile} contains no PEM certificate. Check clientTls.ca.`);
  return {
    ca,
    rejectUnauthorized: true,
    // The CA may be an intermediate, as in a Java truststore.
    allowPartialTrustChain: true,
    checkServerIdentity(_, certificate) {
      if (!verifyHostname) return undefined;
      return (
        checkServerIdentity(address, certificate) && checkServerIdentity(hostNames[address] ?? address, certificate)
      );
    },
  };
}

async function endpointOf({ settings: { client }, files }: ProgramContext<Settings>, host?: string): Promise<Endpoint> {
  const endpoint = unverifiedEndpoint(client, host);
  if (client.verification === undefined) return endpoint;
  // The first member starts on loopback, with the certificate for its own address.
  const address = endpoint.host === '127.0.0.1' ? client.address : endpoint.host;
  return { ...endpoint, tls: await verifyingTls(files, client.verification, address) };
}

/** Logs in to `host` with the credentials in the file `login`. They default to this member and the superuser. */
export async function connect(
  context: ProgramContext<Settings>,
  { host, login }: { readonly host?: string; readonly login?: string } = {},
): Promise<Session> {
  const { files } = context;
  // A starting member is pinged every second, which should not pay for loading the driver.
  const { openSession } = await import('./driver.ts');
  const endpoint = await endpointOf(context, host);
  try {
    return await openSession(endpoint, () => readCredentials(files, login ?? LOGIN));
  } catch (error) {
    if (login !== undefined || !isLoginRejected(error)) throw error;
    // While the password is being changed, the cluster may still have the previous one.
    const previous = await readCredentials(files, ACCEPTED_LOGIN).catch(() => Promise.reject(error));
    return openSession(endpoint, async () => previous);
  }
}
