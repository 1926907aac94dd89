import { isOkOrChanged } from '@rolecall/protocol/ok-or-changed';

/** One instance's turn in a rolling change. */
export interface Turn {
  readonly instance: string;
  /**
   * Event indexes of the instance's first disruptive assignment (`began`) and of its last successful cluster probe
   * (`proven`).
   */
  readonly began: number;
  readonly proven: number;
}

/** The event fields that this module uses. */
interface TurnEvent {
  readonly event: string;
  readonly run?: string;
  readonly instance?: string;
  readonly assignment?: string;
  readonly probe?: string;
  readonly holds?: boolean;
  readonly outcome?: string;
  readonly fault?: { readonly message: string } | null;
}

/** Matches the assignments that download and unpack while the server keeps running. */
const UNDISRUPTIVE = /\/(stage|prepare)\//;

/** Parses `--jsonl` output, which contains a plan followed by its apply. */
const eventsOf = (jsonl: string): readonly TurnEvent[] =>
  jsonl
    .trim()
    .split('\n')
    .map((line) => (JSON.parse(line) as { readonly body: TurnEvent }).body);

/** Returns the ID of the apply run in `--jsonl` output. */
export const appliedIn = (jsonl: string): string =>
  eventsOf(jsonl).findLast(({ event }) => event === 'created')?.run ?? '';

/** Extracts the turns of a use's instances from `--jsonl` output, in order. */
export function turnsOf(jsonl: string, use: string): readonly Turn[] {
  const events = eventsOf(jsonl);
  const began = new Map<string, number>();
  const proven = new Map<string, number>();
  for (const [index, { event, instance = '', assignment = '', probe, holds }] of events.entries()) {
    const disturbs = event === 'assigned' && instance.startsWith(`${use}@`) && !UNDISRUPTIVE.test(assignment);
    if (disturbs && !began.has(instance)) began.set(instance, index);
    if (event === 'probed' && probe === 'clusterProbe' && holds === true) proven.set(instance, index);
  }
  return [...began].map(([instance, at]) => ({ instance, began: at, proven: proven.get(instance) ?? Number.NaN }));
}

/** Returns the turns that began before the previous one passed its probe. A strictly sequential rollout has none. */
export const overlapping = (turns: readonly Turn[]): readonly Turn[] =>
  turns.filter(({ began }, index) => index > 0 && !(began > (turns[index - 1]?.proven ?? Number.NaN)));

/** Lists the unsuccessful instances in `--jsonl` output, with their errors. */
export const failedInstances = (jsonl: string): readonly string[] =>
  eventsOf(jsonl).flatMap(({ event, instance, outcome = '', fault }) =>
    event !== 'ended' || isOkOrChanged(outcome) ? [] : [`${instance} ${outcome}: ${fault?.message}`],
  );
