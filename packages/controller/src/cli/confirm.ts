import { ControllerError } from '../error.ts';
import type { Context } from './context.ts';

/** What each of them says where nobody can be asked. */
const ASKS = {
  apply: { before: 'changes hosts', hint: 'check the plan, then add -y' },
  prune: { before: 'changes anything', hint: 'check the list, then add -y' },
  'write-only': { before: 'lets nobody read a secret again', hint: 'add -y' },
  remove: { before: 'uninstalls an agent', hint: 'add -y' },
} as const;

/** Asks a person on behalf of `who`; only `yes` means yes. Without a terminal nobody can be asked. */
export async function confirm(
  question: string,
  { stderr }: Context,
  who: keyof typeof ASKS = 'apply',
): Promise<boolean> {
  if (process.stdin.isTTY !== true) {
    throw new ControllerError(
      'not_confirmed',
      `${who} asks before it ${ASKS[who].before}, and there is no terminal to ask on`,
      { hint: ASKS[who].hint },
    );
  }
  const { createInterface } = await import('node:readline/promises');
  const lines = createInterface({ input: process.stdin, output: stderr });
  try {
    return (await lines.question(`${question} Type "yes" to continue: `)).trim() === 'yes';
  } finally {
    lines.close();
  }
}
