import type { ShellRow } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { follow } from '../agents/shells/follow.ts';
import type { Shells } from '../agents/shells/shells.ts';
import type { Caller, Handlers } from '../contract/handler.ts';
import { recordAuditEntry } from '../store/access/audit.ts';
import { listShells, type StoredShell, shellOf } from '../store/commands/shells.ts';
import { commit } from '../store/core/commit.ts';
import type { Parts } from './parts.ts';

/** API methods for remote shells on hosts. */
export const shellHandlers = (
  { database, hub }: Pick<Parts, 'database' | 'hub'>,
  shells: Shells,
): Handlers<
  'shell.open' | 'shell.follow' | 'shell.type' | 'shell.resize' | 'shell.end' | 'shell.list' | 'shell.replay'
> => {
  /**
   * Returns the shell if the caller opened it or is an admin. Anyone else gets `not_found`, which hides that it exists.
   */
  const getVisibleShell = async (id: string, { operator, access }: Caller): Promise<StoredShell> => {
    const shell = await shellOf(database, id);
    if (shell !== undefined && (shell.operator === operator || access === 'admin')) return shell;
    throw new ControllerError('not_found', `shell ${id} not found`, {
      hint: 'list shells with: controller shell --list',
    });
  };
  const assertOwner = async (id: string, caller: Caller): Promise<void> => {
    const { operator } = await getVisibleShell(id, caller);
    if (operator === caller.operator) return;
    throw new ControllerError('not_allowed', `only ${operator}, who opened this shell, can type in it`);
  };
  return {
    'shell.open': async (input, caller) => ({ id: await shells.open(input, caller) }),
    'shell.follow': async function* ({ id, held }, caller) {
      await getVisibleShell(id, caller);
      yield* follow({ database, hub, id, held, open: shells.find(id), signal: caller.signal });
    },
    'shell.type': async (input, caller) => {
      await assertOwner(input.id, caller);
      await shells.type(input, caller.signal);
      return {};
    },
    'shell.resize': async ({ id, size }, caller) => {
      await assertOwner(id, caller);
      await shells.resize(id, size);
      return {};
    },
    'shell.end': async ({ id }, caller) => {
      await getVisibleShell(id, caller);
      shells.end(id);
      return {};
    },
    'shell.list': async ({ most, ...filter }, { operator, access }) =>
      (await listShells(database, access === 'admin' ? filter : { ...filter, operator }, most)).map(asRow),
    'shell.replay': async function* ({ id, held }, caller) {
      const { host, operator } = await getVisibleShell(id, { ...caller, access: 'admin' });
      const subject = `${host} ${id} of ${operator}`;
      await commit(database, recordAuditEntry({ operator: caller.operator, verb: 'shell.replay', subject }));
      yield* follow({ database, hub, id, held, signal: caller.signal });
    },
  };
};

const asRow = ({ fault: _, argv, ...shell }: StoredShell): ShellRow => ({
  ...shell,
  argv: argv.length === 0 ? null : [...argv],
});
