import type { HostName, Json, Output } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { showTime } from '@rolecall/protocol/show-value';
import type { Context } from '../context.ts';
import type { Define } from '../define.ts';
import { pasteable } from '../hints/pasteable.ts';
import { openClient } from '../open.ts';
import { parsePastTime } from '../options/parse-time.ts';
import { hardwareText } from '../views/hardware-text.ts';
import { historyText } from '../views/history-text.ts';
import { printable } from '../views/printable.ts';

/** Maximum number of changes per request. More than a distribution upgrade produces. */
const MAX_CHANGES = 5_000;
/** The facts that queries know, but that are not in a host's document. */
const QUERIED = /^(package|label|cve)\.|^(host|role|address|linked)$/;

interface Options {
  readonly json?: true;
  readonly history?: true;
  readonly since?: string;
  readonly until?: string;
}

interface HistoryResult extends Output<'facts.history'> {
  readonly host: HostName;
  readonly path: string | undefined;
  readonly since: number;
}

/** `controller facts HOST [PATH]`: shows a host's latest facts or, with `--history`, how they changed. */
export const define: Define = (command, context) => {
  command
    .argument('<host>')
    .argument('[path]', 'for example mem.total, net.interfaces.0.name or package.openssl')
    .option('--history', 'show changes, newest first')
    .option('--since <time>', 'with --history: start time, for example 1d or 2026-12-20')
    .option('--until <time>', 'with --history: end time')
    .option('--json', 'output as JSON')
    .action(async (host: HostName, path: string | undefined, options: Options) => {
      if (options.history === true) return showHistory(context, host, path, options);
      const misplaced = (['since', 'until'] as const).find((name) => options[name] !== undefined);
      if (misplaced !== undefined) throw new ControllerError('usage', `--${misplaced} requires --history`);
      const { facts, at } = await openClient(context).call('facts.get', { host });
      if (path === undefined && options.json !== true && context.stdout.isTTY === true) {
        context.stdout.write(
          pasteable(`${hardwareText(host, facts)}\nFor all facts, run: controller facts ${host} | less\n`),
        );
        return;
      }
      const queried = path !== undefined && QUERIED.test(path) ? await queriedValue(context, host, path) : undefined;
      const value = queried ?? (path === undefined ? (facts as Json) : valueAt(facts as Json, path, host));
      const document = { schema: 'rolecall/facts/1', host, at, path: path ?? null, value };
      context.stdout.write(options.json === true ? `${JSON.stringify(document)}\n` : `${show(value)}\n`);
    });
};

async function showHistory(context: Context, host: HostName, path: string | undefined, options: Options) {
  const since = options.since === undefined ? 0 : parsePastTime(options.since);
  const until = options.until === undefined ? {} : { until: parsePastTime(options.until) };
  const request = { host, ...(path === undefined ? {} : { path }), since, ...until, most: MAX_CHANGES };
  const { known, changes, more } = await openClient(context).call('facts.history', request);
  if (options.json === true) {
    const document = {
      schema: 'rolecall/fact-history/1',
      host,
      path: path ?? null,
      since,
      ...until,
      known,
      changes,
      more,
    };
    context.stdout.write(`${JSON.stringify(document)}\n`);
    return;
  }
  if (changes.length > 0) context.stdout.write(historyText(changes));
  context.stderr.write(`${historyFooter({ host, path, since, known, changes, more })}\n`);
}

/** Returns the footer that states which period the history covers. */
function historyFooter({ host, path, since, known, changes, more }: HistoryResult): string {
  const last = changes.at(-1);
  if (more) {
    return last === undefined
      ? 'too many changes to show; narrow the time range with --since and --until'
      : // Round up, because other changes may fall within the same second.
        `to see older changes, add --until ${showTime(last.at + 999)}`;
  }
  const what = path === undefined ? host : `${path} on ${host}`;
  const about = known > since ? '; earlier history is not available' : '';
  const found = changes.length === 0 ? `no changes to ${what}` : 'showing all changes';
  return `${found} since ${showTime(Math.max(known, since))}${about}`;
}

async function queriedValue(context: Context, host: HostName, path: string): Promise<Json> {
  const [row] = await openClient(context).call('query', {
    where: `host = "${host}"`,
    select: [path],
    withUnknown: true,
  });
  if (row === undefined || row.incomplete !== undefined)
    throw new ControllerError('no_facts', `${path} of ${host} is unknown`, {
      hint: 'check the host with: controller hosts',
    });
  const value = row.values[path] ?? null;
  if (value === null) throw new ControllerError('no_fact', `${host} does not have ${path}`);
  return value;
}

function valueAt(facts: Json, path: string, host: string): Json {
  let value: Json | undefined = facts;
  for (const segment of path.split('.')) {
    const parent: Json | undefined = value;
    value =
      typeof parent === 'object' && parent !== null ? (parent as { readonly [key: string]: Json })[segment] : undefined;
    if (value === undefined) {
      const siblings = typeof parent === 'object' && parent !== null ? Object.keys(parent).join(', ') : 'none';
      throw new ControllerError('no_fact', `${host} has no fact ${path}`, {
        hint: `"${segment}" not found; available keys: ${siblings}`,
      });
    }
  }
  return value;
}

const show = (value: Json): string => printable(typeof value === 'string' ? value : JSON.stringify(value, null, 2));
