import { withDefaultCode } from '@rolecall/protocol/diagnostic';
import { ResourceError } from '../contract/error.ts';
import type { Host } from '../contract/host.ts';
import type { Provider } from '../contract/provider.ts';
import { ending, lastLines, succeeded } from '../host/checked.ts';
import { lookAtFile } from '../host/regular-file.ts';
import { runGuard } from '../host/run-guard.ts';
import { brokenRule, factAt } from './fact.ts';
import type { AssertParams } from './resource.ts';

export interface AssertState {
  readonly holds: boolean;
}

/** The reason why an assertion failed, with the command's output if there is any. */
interface Broken {
  readonly why: string;
  readonly command?: readonly string[];
  readonly lastLines?: readonly string[];
}

async function checkCommand(host: Host, argv: readonly string[]): Promise<Broken | undefined> {
  const completed = await runGuard(host, { argv });
  if (succeeded(completed)) return undefined;
  return { why: `${argv[0]} ${ending(completed)}`, command: argv, lastLines: lastLines(completed) };
}

async function checkPath(host: Host, path: string, contains: string | undefined): Promise<Broken | undefined> {
  if (contains === undefined)
    return (await host.stat(path)) === undefined ? { why: `${path} does not exist` } : undefined;
  const found = await lookAtFile(host, path);
  if (found.is === 'absent') return { why: `${path} does not exist` };
  if (found.is === 'unknown') return { why: found.reason };
  if (new TextDecoder().decode(found.bytes).includes(contains)) return undefined;
  return { why: `${path} does not contain ${JSON.stringify(contains)}` };
}

async function checkFact(host: Host, fact: string, params: AssertParams): Promise<Broken | undefined> {
  const found = factAt(await host.facts?.(), fact);
  if (found.is === 'missing') return { why: `the fact ${fact} does not exist` };
  if (found.is === 'unknown') return { why: `${fact} is unknown: ${found.reason}` };
  const rule = brokenRule(found.value, params);
  return rule === undefined ? undefined : { why: `${fact} is ${JSON.stringify(found.value)?.slice(0, 500)}, ${rule}` };
}

function check(host: Host, params: AssertParams): Promise<Broken | undefined> {
  const { command, path, fact, contains } = params;
  if (command !== undefined) return checkCommand(host, command);
  if (path !== undefined) return checkPath(host, path, contains);
  return checkFact(host, fact ?? '', params);
}

async function assertHolds(host: Host, params: AssertParams): Promise<void> {
  const found = await check(host, params);
  if (found === undefined) return;
  const { why, command, lastLines: lines } = found;
  throw new ResourceError('assertion_failed', `requirement not met: ${params.name} (${why}).`, {
    command,
    lastLines: lines,
    hint: params.hint,
  });
}

/** Assertions are checked when they are read, so they fail in a plan too. They never write. */
export const assertProvider: Provider<AssertParams, AssertState> = {
  guardOf: ({ command }) => command && { argv: command },
  want: () => ({ holds: true }),
  async read(host, resources) {
    for (const params of resources) await assertHolds(host, params);
    return resources.map(() => ({ is: 'present', state: { holds: true } }));
  },
  async write() {},
  action: 'run',
  warnings: ({ warning }) => (warning === undefined ? [] : [withDefaultCode('resource_warning', warning)]),
  footprint: () => ({}),
  leavesNothing: true,
  async remove() {},
};
