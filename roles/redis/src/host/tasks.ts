import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { defineProgram, messageOf, ProgramError } from '@rolecall/roles/program';
import { ENGINES, renamer } from '../engines.ts';
import { MEMBER_ASK, MEMBER_BACKUP, TLS } from '../paths.ts';
import { agree, isAgreed } from './agree.ts';
import type { Transport } from './client/transport.ts';
import { readCredentials } from './credentials.ts';
import { ReplyError } from './errors.ts';
import { handOver } from './hand-over/hand-over.ts';
import { handOverTo } from './hand-over/successor.ts';
import { Member } from './member.ts';
import { hasNothingToDrain, makeReady, mayStop } from './ready.ts';
import { printState } from './state.ts';
import { surveySentinels } from './survey.ts';
import type { Context, MemberProgram } from './types.ts';

/** A backup may wait a day for another one. */
const SCRIPT_TIMEOUT_MS = 2 * 86_400_000;

async function printPrimary(member: Member): Promise<boolean> {
  const { confirmedPrimary } = await surveySentinels(member);
  if (confirmedPrimary !== undefined) member.context.print(confirmedPrimary);
  return confirmedPrimary !== undefined;
}

/** Whether a server or a sentinel of this cluster responds at the address in the first argument. */
async function answers(member: Member): Promise<boolean> {
  const [address] = member.context.args;
  if (!address) throw new ProgramError('answers: expected an address', { exitCode: 2 });
  const isFromMember = (error: unknown): boolean => {
    const reason = messageOf(error);
    if (/^NOAUTH|certificate/i.test(reason))
      throw new ProgramError(`a server on ${address} may still be a member (${reason}). Stop it first`, {
        exitCode: 2,
      });
    // A member that is loading or busy replies with an error. Only an unconfigured server is in protected mode.
    return error instanceof ReplyError && !reason.startsWith('DENIED');
  };
  const isAnswered = (ping: Promise<void>) => ping.then(() => true, isFromMember);
  return (await isAnswered(member.server(address).ping())) || isAnswered(member.sentinel(address).ping());
}

async function reloadCertificates(member: Member): Promise<void> {
  // Skip verification on loopback, so that an expired certificate can still be replaced.
  const server = member.with(member.settings.tls ? { tls: { rejectUnauthorized: false } } : {}).server();
  try {
    await server.configure({
      'tls-cert-file': member.path(TLS.certificate),
      'tls-key-file': member.path(TLS.key),
      'tls-ca-cert-file': member.path(TLS.authority),
    });
  } catch (error) {
    const reason = error instanceof ReplyError ? error.message : 'it is not responding';
    throw new ProgramError(`${ENGINES[member.settings.engine].title} did not load its new certificate: ${reason}`);
  }
}

/** Gives a script this program's input, output and exit code. `context.run` would buffer and decode its output. */
async function delegate({ settings, args }: Context, script: string): Promise<void> {
  const path = renamer(settings.engine)(script);
  const child = spawn(path, args, { stdio: 'inherit', timeout: SCRIPT_TIMEOUT_MS });
  for (const name of ['SIGHUP', 'SIGINT', 'SIGTERM'] as const) process.on(name, () => child.kill(name));
  const [status, signal] = await once(child, 'exit');
  if (status === null) throw new ProgramError(`${path} was killed by ${signal}`);
  process.exit(status);
}

export function memberTasks(transport: Transport): MemberProgram {
  const connect = async (context: Context, timeoutMs = 5_000): Promise<Member> =>
    new Member(context, transport, { ...(await readCredentials(context)), timeoutMs });
  return defineProgram({
    // A probe must finish in time even if several members are unreachable, so most of these have shorter timeouts.
    queries: {
      state: async (context: Context) => printState(await connect(context, 2_000)),
      ready: async (context) => (await hasNothingToDrain(context)) || mayStop(await connect(context)),
      primary: async (context) => printPrimary(await connect(context)),
      agreed: async (context) => isAgreed(await connect(context, 2_000)),
      answers: async (context) => answers(await connect(context, 2_000)),
    },
    actions: {
      async 'make-ready'(context) {
        if (!(await hasNothingToDrain(context))) await makeReady(await connect(context));
      },
      async 'hand-over'(context) {
        const member = await connect(context);
        const [target] = context.args;
        await (target ? handOverTo(member, target) : handOver(member));
      },
      agree: async (context) => agree(await connect(context, 2_000)),
      'read-certificates': async (context) => reloadCertificates(await connect(context)),
      ask: (context) => delegate(context, MEMBER_ASK),
      backup: (context) => delegate(context, MEMBER_BACKUP),
    },
  });
}
