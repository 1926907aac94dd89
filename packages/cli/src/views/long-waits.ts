import { partsOfInstance } from '@rolecall/protocol/id-parts';
import { instanceStatusOf } from '@rolecall/protocol/instance-status';
import type { InstanceView, RunView } from '@rolecall/protocol/run-view';
import { pasteable } from '../hints/pasteable.ts';
import { needsOperator } from './brief-progress.ts';
import { type Progress, progressAbout, whyText } from './progress.ts';

/** A shorter wait is not worth a line in a log. */
export const LONG_WAIT_MS = 15_000;

/** Reports each long wait once, with its main reason. */
export class LongWaits {
  readonly #reported = new Set<string>();

  /** Returns the waits that have become long. `now` is on the controller's clock. */
  take(run: RunView, now: number): readonly Progress[] {
    const waits = [...run.instances.values()].flatMap((view) => {
      const text = now - (view.since ?? now) < LONG_WAIT_MS ? undefined : waitOf(view, run);
      const id = `${view.instance} ${view.doing}`;
      if (text === undefined || this.#reported.has(id)) return [];
      this.#reported.add(id);
      return [{ view, text }];
    });
    // Members that wait for their turn each name another predecessor, so the first one's reason stands for all.
    const groups = Map.groupBy(waits, ({ view, text }) =>
      view.doing === 'waiting' && view.holds[0]?.gate !== undefined
        ? `${partsOfInstance(view.instance).use} ${view.holds[0].gate}`
        : text,
    );
    return [...groups.values()].flatMap((group) =>
      group.flatMap(({ view }) => progressAbout(view.instance, group[0]?.text ?? '') ?? []),
    );
  }
}

function waitOf(view: InstanceView, run: RunView): string | undefined {
  const { word, about } = instanceStatusOf(view, run);
  if (about === '' || view.soak !== undefined || view.holds.some(needsOperator)) return undefined;
  // The user is not waiting for an instance that has nothing to do.
  if (word === 'waiting' && view.planned?.outcome !== 'ok') return `waiting: ${pasteable(whyText(about))}`;
  return word === 'probing' ? `still checking: ${whyText(about)}` : undefined;
}
