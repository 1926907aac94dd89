import { ALL_AT_ONCE, type InstanceId, type RunEvent, type Sha256 } from '@rolecall/protocol';
import * as fc from 'fast-check';
import { fold, graph, node, planned, type World } from './simulation.ts';

/** A resource whose change rules out a rolling restart. */
export const SHARED = 'file:/etc/shared';

/** Generates a freshly planned run with a few uses on a few hosts. Later uses may depend on earlier ones. */
export const site = fc
  .record({
    hosts: fc.integer({ min: 1, max: 4 }),
    uses: fc.array(
      fc.record({
        after: fc.array(fc.nat({ max: 5 }), { maxLength: 2 }),
        maxUnavailable: fc.integer({ min: 1, max: 3 }),
        formed: fc.boolean(),
        backwards: fc.boolean(),
        gone: fc.boolean(),
        parts: fc.subarray(['probe', 'clusterProbe', 'stage', 'drain', 'undrain'] as const),
        together: fc.boolean(),
        /** Whether the use has `togetherOn`, and on which hosts the shared resource changes. */
        sometimes: fc.boolean(),
        forAll: fc.array(fc.boolean(), { minLength: 4, maxLength: 4 }),
        outcomes: fc.array(fc.constantFrom('ok' as const, 'changed' as const, 'unreachable' as const), {
          minLength: 4,
          maxLength: 4,
        }),
      }),
      { minLength: 1, maxLength: 5 },
    ),
  })
  .map(({ hosts, uses }) => {
    const events: RunEvent[] = [];
    const nodes = uses.flatMap((use, u) => {
      const { after, formed, backwards, gone, parts, outcomes, together } = use;
      const maxUnavailable = together ? ALL_AT_ONCE : use.maxUnavailable;
      const change = { together, ...(use.sometimes ? { togetherOn: [SHARED] } : {}) };
      return Array.from({ length: hosts }, (_, h) => {
        const id = `u${u}@h${h}`;
        const reachable = outcomes[h] !== 'unreachable';
        events.push(planned(id, outcomes[h], parts.includes('drain'), use.forAll[h] ? SHARED : undefined));
        const barriers = after.filter((other) => other < u).map((other) => `u${other}@-` as InstanceId);
        // An offline host either has no catalog or already has the same one applied.
        const same = { applied: 'a'.repeat(64) as Sha256 };
        const catalog = reachable ? {} : formed ? same : { catalog: null };
        const position = backwards ? hosts - h - 1 : h;
        // The last host is removed, after the rest of its use and after its dependents.
        if (gone && h === hosts - 1)
          return node(id, { after: users(uses, u, h), position: 1_000_000, maxUnavailable, formed: false, gone: true });
        return node(id, {
          after: barriers,
          position,
          maxUnavailable,
          ...change,
          formed,
          parts: [...parts],
          ...catalog,
        });
      });
    });
    return fold([graph(...nodes), ...events]);
  });

const users = (uses: readonly { readonly after: readonly number[] }[], u: number, h: number): InstanceId[] =>
  uses.flatMap(({ after }, other) => (other > u && after.includes(u) ? [`u${other}@h${h}` as InstanceId] : []));

/** Uniformly distributed numbers in [0, 1). `fc.double` samples all doubles, most of which are close to 0. */
export const numbers = fc.iterator(
  fc.noBias(fc.nat(0xffff_ffff)).map((drawn) => drawn / 2 ** 32),
  { minLength: Number.POSITIVE_INFINITY },
) as fc.Arbitrary<Iterator<number, never>>;

/** Generates the random inputs of a simulation. */
export const world = fc.record({
  seed: numbers,
  failures: fc.constantFrom(0, 0.3),
  cancels: fc.constantFrom(0, 0, 0.05),
});

export const drawing = ({
  seed,
  failures,
  cancels,
}: {
  readonly seed: Iterator<number, never>;
  readonly failures: number;
  readonly cancels: number;
}): World => ({ failures, cancels, draw: () => seed.next().value });
