import type { Access, Ask } from '@rolecall/protocol';
import { START_GUARD_REPORTS } from '@rolecall/protocol/start-guard';
import { ControllerError } from '../error.ts';

/** Who may put a question, and what can be asked of its answers. */
interface Rules {
  readonly access: Access;
  /** It needs the right to read files, whatever the operator's role. */
  readonly readsFiles?: boolean;
  /** How it is called where somebody may not put it. */
  readonly what: string;
  /** What a row of its answer has; left out where that depends on who answers. */
  readonly fields?: readonly string[];
}

/**
 * `view` shows what runs, as facts do. Files, journals and arguments need the right to read files. Anything that connects
 * to a service needs `operate`.
 * @throws ControllerError `not_live` for questions that only roles and preflight put
 */
export function rulesFor(ask: Ask): Rules {
  const what = `asking for ${ask.ask}`;
  switch (ask.ask) {
    case 'processes': {
      const fields = ['pid', 'name', 'user', 'unit', 'memory', 'cpuMs', 'ageMs'];
      // Programs are given passwords in their arguments, and not all of these are secrets of ours.
      return ask.arguments === true
        ? {
            access: 'view',
            readsFiles: true,
            what: 'asking for arguments of processes',
            fields: [...fields, 'arguments'],
          }
        : { access: 'view', what, fields };
    }
    case 'sockets':
      return { access: 'view', what, fields: ['transport', 'address', 'port', 'state', 'peer', 'program', 'unit'] };
    case 'unit':
      return { access: 'view', what, fields: ['active', 'sub', 'enabled'] };
    case 'journal':
      return { access: 'view', readsFiles: true, what, fields: ['at', 'priority', 'program', 'text'] };
    case 'file':
      return {
        access: 'view',
        // `controller doctor` reads the guards' reports, which every user of the host can read.
        readsFiles: ask.path !== START_GUARD_REPORTS,
        what,
        fields: ask.as === undefined ? ['size', 'mode', 'content'] : ['size', 'mode', 'owner', 'group', 'sha256'],
      };
    case 'http':
      return { access: 'operate', what, fields: ['status', 'body'] };
    case 'tcp':
      return { access: 'operate', what, fields: ['connectMs'] };
    case 'lookup':
      return { access: 'operate', what, fields: ['address'] };
    case 'redis':
      return { access: 'operate', what };
    default:
      throw new ControllerError('not_live', `${ask.ask} is no question that people put to hosts`);
  }
}
