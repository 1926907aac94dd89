import { type ProgramContext, ProgramError, type Task } from '@rolecall/roles/program';
import { Client } from './api/client.ts';
import { interruptible, uninterrupted } from './api/interruption.ts';
import { withLogin } from './api/login.ts';
import { httpTransport, type Transport } from './api/transport.ts';
import type { NodeSettings } from './settings.ts';

export type Context = ProgramContext<NodeSettings>;

/** A task's context, with a client for its own node. */
export interface Session extends Context {
  readonly client: Client;
}

/** Fails if it throws or returns false. */
export type Procedure = (session: Session) => Promise<unknown>;

export function openSession(context: Context, transport: Transport): Session {
  const { url, name } = context.settings;
  return { ...context, client: new Client(withLogin(context, transport), url, name) };
}

export const task =
  (procedure: Procedure): Task<NodeSettings> =>
  async (context) =>
    (await procedure(openSession(context, await httpTransport(context)))) !== false;

/** Like `task`, but lets the procedure undo its temporary changes after a signal. */
export const taskWithCleanup =
  (procedure: Procedure): Task<NodeSettings> =>
  async (context) => {
    using connection = interruptible(await httpTransport(context));
    return (await procedure(openSession(context, connection.transport))) !== false;
  };

/** Runs `cleanUp` however `work` ends. If both fail, the error has both messages. */
export async function withCleanup<T>(work: () => Promise<T>, cleanUp: () => Promise<unknown>): Promise<T> {
  const result = await work().catch(async (error: Error) => {
    await uninterrupted(cleanUp).catch((later: Error) => {
      throw new ProgramError(`${error.message}\n${later.message}`, { cause: error });
    });
    throw error;
  });
  await uninterrupted(cleanUp);
  return result;
}
