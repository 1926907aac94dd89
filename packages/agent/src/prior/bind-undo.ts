import { type Bound, idOf } from '../engine/bound.ts';
import type { Past } from '../ledger/past.ts';
import { type Blank, blankBound, blankedParams } from '../leftovers/blank-bound.ts';
import { ownsParts } from '../leftovers/letting-go.ts';
import { UNSEEN } from '../leftovers/taking-away.ts';
import { providerOf } from '../packs/provider-of.ts';
import { isUndoable, puttingBack } from './putting-back.ts';
import type { PriorRecord } from './record.ts';

/** What puts back the priors of a run: the last that was written first, but what is to run again after everything else. */
export async function bindUndo(records: readonly PriorRecord[], past: Past, blank: Blank): Promise<readonly Bound[]> {
  const isLast = (record: PriorRecord): boolean =>
    record.prior !== null && providerOf(record.resource, blank.by)?.restoresLast?.(record.prior) === true;
  const last = records.filter(isLast);
  const order = [...records.filter((record) => !isLast(record)).reverse(), ...last];
  const bounds: Bound[] = [];
  for (const record of order) bounds.push(await bindOne(record, bounds.length, past, blank));
  return bounds;
}

async function bindOne(record: PriorRecord, index: number, past: Past, blank: Blank): Promise<Bound> {
  const { resource, place, prior, there, made } = record;
  const provider = providerOf(resource, blank.by);
  const kept = (reason: string): Bound => ({
    ...blankBound(resource, index, UNSEEN, blank),
    place,
    instead: { do: 'keep', reason },
  });
  if (prior === null || !isUndoable(provider)) return kept(`a ${resource.kind} cannot be undone`);
  const reason = provider.keptByUndo?.(prior);
  if (reason !== undefined) return kept(reason);
  const bound = blankBound(resource, index, provider, blank);
  const others = ownsParts(resource, provider) ? await past.othersOf(idOf(bound)) : [];
  const beside = others.length === 0 && prior.released === undefined ? undefined : provider.shared?.priorBeside;
  const wanted = (await beside?.(bound.host, bound.params, prior, others.map(blankedParams))) ?? prior;
  const back = puttingBack(provider, wanted, resource.key);
  return { ...bound, provider: back, place, instead: { do: 'restore', there, made } };
}
