import { inheritedFrom } from './keywords.ts';
import { conditionsOf } from './names.ts';
import type { Entry, Task } from './read-task.ts';

/** Returns the keywords of a task that becomes resources, in the format of `TaskOptions`. */
export function optionsOf({ keywords }: Task, isCommandResource: boolean): Entry {
  const { register, changed_when: changed, failed_when: failed, until, retries, delay } = keywords;
  const isRetried = isCommandResource && (until ?? retries) !== undefined;
  const options = {
    ...inheritedFrom(keywords),
    register,
    changed_when: changed === false ? false : undefined,
    failed_when: failed === undefined || failed === false ? failed : conditionsOf(failed).map(({ text }) => text),
    timeout: keywords.timeout ?? (keywords.async || undefined),
    retries: isRetried ? (retries ?? 3) : undefined,
    delay: isRetried ? (delay ?? 5) : undefined,
  };
  return Object.fromEntries(Object.entries(options).filter(([, value]) => value !== undefined));
}
