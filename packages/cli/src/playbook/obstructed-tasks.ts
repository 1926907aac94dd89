import { findingAt } from '@rolecall/ansible/convert';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { RunView } from '@rolecall/protocol/run-view';
import type { Client } from '../client/client.ts';
import { siteWithAnswers } from './answers.ts';
import { findingLines } from './conversion.ts';
import type { ConvertedPlaybook } from './convert-playbook.ts';
import { storeSecrets } from './secrets.ts';

/** The agent's warnings about paths that Ansible's modules can write. Their codes are too broad, and older agents send none. */
const OBSTACLE =
  /who could replace|could have (moved|created)|has \d+ hard links|from the setgid directory|ACL that it inherits/;

/** Returns the positions of the tasks whose resources would fail on a host, or differ from Ansible's result. */
function obstructedTasks({ instances }: RunView): readonly string[] {
  const changes = [...instances.values()].flatMap(({ planned }) => {
    const warnings = planned?.warnings.filter(({ sentence }) => OBSTACLE.test(sentence)) ?? [];
    return planned?.changes.filter(({ key }) => warnings.some((warning) => warning.key === key)) ?? [];
  });
  return [...new Set(changes.map(({ source }) => findingAt('', source).at))];
}

/** Returns the `revise` option of a plan, which converts the playbook again with the obstructed tasks as host tasks. */
export function reviser(client: Client, convert: (hostTasks: readonly string[]) => Promise<ConvertedPlaybook>) {
  const moved: string[] = [];
  return async (plan: RunView): Promise<string | undefined> => {
    const added = obstructedTasks(plan).filter((at) => !moved.includes(at));
    if (added.length === 0) return undefined;
    moved.push(...added);
    const converted = await convert(moved);
    if (converted.reasons.length > 0) {
      const message = `cannot run ${added.join(', ')} as Ansible would. Nothing was changed.`;
      throw new ControllerError('bad_site', `${message}\n${findingLines(converted.reasons).trimEnd()}`, {
        hint: 'use controller ansible-playbook',
      });
    }
    await storeSecrets(client, converted);
    return siteWithAnswers(client, converted);
  };
}
