import { text } from 'node:stream/consumers';
import { type Completed, ProgramError, type RunOptions } from '@rolecall/roles/program';
import type { Attempt } from '@rolecall/roles/sweep';
import type { Context } from '../host/context.ts';
import { REPLY_TIMEOUT_MS } from '../host/cql/session.ts';
import type { Settings } from '../host/settings.ts';
import type { Chunks, Streams } from '../host/streams.ts';
import type { FakeCassandra } from './fake-cassandra.ts';

export const MEMBER_SETTINGS: Settings = {
  name: 'db-2',
  datacenter: 'dc1',
  memberCount: 3,
  client: { address: '127.0.0.1', port: 0, tls: false },
  javaHome: '/opt/java',
  releaseDirectory: '/opt/cassandra/current',
  dataDirectories: ['/first', '/second'],
  lacks: [],
};

export interface SimulatedMember {
  readonly cassandra: FakeCassandra;
  readonly files: Map<string, string>;
  readonly stdin?: string;
  readonly commands?: (argv: readonly string[], options: RunOptions) => Partial<Completed>;
}

/** Yields single bytes, so that readers meet every possible boundary. */
export async function* byteByByte(content: string | Buffer): Chunks {
  for (const byte of Buffer.from(content)) yield Buffer.from([byte]);
}

/** Returns a task's context in which every query, command and file is subject to the faults of a sweep. */
export function simulatedContext(member: SimulatedMember, attempt: Attempt, ...args: readonly string[]): Context {
  const context = attempt.context({ ...member, settings: MEMBER_SETTINGS, args });
  const streams: Streams = {
    stdin: () => byteByByte(member.stdin ?? ''),
    stdout: async (output) => context.print(output),
    exists: (path) => member.files.has(path),
    async *read(path) {
      yield* byteByByte((await context.files.read(path)) ?? '');
    },
    write: async (path, content) => context.files.write(path, await text(content)),
    async *outputOf(argv, failure) {
      const { stdout, exitCode } = await context.run(argv, { check: false });
      yield Buffer.from(stdout);
      if (exitCode !== 0) throw new ProgramError(failure);
    },
  };
  const connect: Context['connect'] = async ({ host = 'cassandra' } = {}) => {
    const call = <T>(request: string, effect: () => T) => attempt.call(host, request, effect, REPLY_TIMEOUT_MS);
    await call('log in', () => member.cassandra.logIn());
    return {
      send: (query) => call(query.statement, () => member.cassandra.handle(query)),
      [Symbol.dispose]: () => undefined,
    };
  };
  const ping: Context['ping'] = (host = 'cassandra') => attempt.call(host, 'ping', () => undefined);
  return { ...context, streams, connect, ping };
}
