import type { CatalogStore } from './apply/catalog/store.ts';
import type { Packs } from './apply/packs/packs.ts';
import type { AdHocCommands } from './apply/work/ad-hoc.ts';
import type { Assignments } from './apply/work/assignments.ts';
import type { InputForwarder } from './apply/work/input-forwarder.ts';
import type { Questions } from './apply/work/questions.ts';
import type { Renewal } from './connection/link/renewal.ts';
import type { WorkMessage } from './connection/link/session.ts';

/** Creates the message dispatcher. An unhandled message type is a compile error. */
export function handlerOf(
  catalogs: CatalogStore,
  assignments: Assignments,
  commands: AdHocCommands,
  typing: InputForwarder,
  questions: Questions,
  gather: (always: boolean) => Promise<void>,
  renewal: Renewal,
  packs: Packs,
): (message: Exclude<WorkMessage, { type: 'exchange' }>) => void {
  return (message) => {
    switch (message.type) {
      case 'catalog':
        catalogs.give(message.content);
        break;
      case 'apply':
        assignments.take(message);
        break;
      case 'cancel':
        assignments.cancel(message.assignment, message.kill === true);
        break;
      case 'command':
        commands.take(message);
        break;
      case 'outputRead':
        commands.acknowledge(message);
        break;
      case 'type':
      case 'resize':
        typing.take(message);
        break;
      case 'hangUp':
        commands.hangUp(message.command);
        break;
      case 'plan':
      case 'question':
        questions.take(message);
        break;
      case 'gather':
        void gather(true);
        break;
      case 'packs':
        packs.take(message);
        break;
      case 'certificate':
        void renewal.take(message);
        break;
      default:
        message satisfies never;
    }
  };
}
