import { programText } from '@rolecall/roles';
import { JinjaError } from '../jinja/error.ts';
import type { Module } from './module.ts';
import { requireText, text, yes } from './values.ts';

const PROGRAM = programText(new URL('./firewalld.sh', import.meta.url));
const SUBJECTS = ['port', 'service', 'rich_rule', 'source'];
const ACTIONS = new Map([
  ['enabled', 'add'],
  ['disabled', 'remove'],
]);

/** A task changes one entry of a zone, while the `firewall` kind describes a whole rule set. */
export const firewalld: Module = {
  accepts: [...SUBJECTS, 'zone', 'state', 'permanent', 'immediate'],
  unlike: (given) => (SUBJECTS.some((subject) => subject in given) ? undefined : 'creating or deleting a zone'),
  run(given, { add }) {
    const action = ACTIONS.get(requireText(given, 'state'));
    const [subject, ...others] = SUBJECTS.filter((name) => text(given, name) !== undefined);
    if (action === undefined || subject === undefined || others.length > 0)
      throw new JinjaError('value', `firewalld needs the state enabled or disabled, and one of ${SUBJECTS.join(', ')}`);
    const [zone, isPermanent] = [text(given, 'zone'), yes(given, 'permanent')];
    const scopes = [
      ...(isPermanent ? [['--permanent']] : []),
      ...(!isPermanent || yes(given, 'immediate') ? [[]] : []),
    ];
    for (const scope of scopes) {
      const args = [
        action,
        `${subject.replace('_', '-')}=${text(given, subject)}`,
        ...(zone ? [`--zone=${zone}`] : []),
        ...scope,
      ];
      const task = (name: string) => ['sh', '-c', PROGRAM, 'firewalld', name, ...args];
      add('command', `firewalld: ${args.join(' ')}`, {
        argv: task('change'),
        unless: task('check'),
        onInterrupted: 'rerun',
      });
    }
    return undefined;
  },
};
