import { ControllerError } from '@rolecall/protocol/controller-error';
import type { Context } from './context.ts';
import { untimed } from './stopwatch.ts';

/** Error text for each action, used when there is no terminal to prompt on. */
const NO_TERMINAL_MESSAGES = {
  apply: { before: 'changes hosts', hint: 'review the plan, then add -y' },
  prune: { before: 'changes anything', hint: 'review the list, then add -y' },
  'write-only': { before: 'makes secrets permanently unreadable', hint: 'add -y' },
  remove: { before: 'uninstalls an agent', hint: 'review the list, then add -y' },
  expire: { before: 'revokes hosts', hint: 'review the list, then add -y' },
  rotate: { before: 'changes hosts', hint: 'add -y' },
  login: { before: 'trusts a controller', hint: 'add --fingerprint' },
} as const;

/** Prompts for confirmation of `action`. Only `yes` confirms. Throws if stdin is not a terminal. */
export async function confirm(
  question: string,
  { stderr }: Context,
  action: keyof typeof NO_TERMINAL_MESSAGES = 'apply',
): Promise<boolean> {
  if (process.stdin.isTTY !== true) {
    throw new ControllerError(
      'not_confirmed',
      `this command needs confirmation before it ${NO_TERMINAL_MESSAGES[action].before}, but no terminal is available`,
      { hint: NO_TERMINAL_MESSAGES[action].hint },
    );
  }
  const { createInterface } = await import('node:readline/promises');
  const lines = createInterface({ input: process.stdin, output: stderr });
  try {
    const answer = await untimed(() => lines.question(`${question} Type "yes" to continue: `));
    const isConfirmed = answer.trim() === 'yes';
    if (!isConfirmed) stderr.write('Cancelled, because the answer was not "yes".\n');
    return isConfirmed;
  } finally {
    lines.close();
  }
}
