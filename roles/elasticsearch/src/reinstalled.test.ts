import { params } from './params.ts';
import { findReinstalled } from './reinstalled.ts';
import { takeOver } from './take-over.ts';
import { decide } from './topology.ts';

const server = { product: 'elasticsearch', version: '8.19.21', sha256: 'a'.repeat(64) } as const;
const formed = { founder: 'es-1', formed: true };
const label = (node: string, change: object = {}) => ({ cluster: 'elasticsearch', id: 'Q', node, ...change });

/** Plans for hosts that have only a data directory, each with the given label. */
function plan(labels: readonly (ReturnType<typeof label> | null)[], given = {}, record: typeof formed | null = formed) {
  const peers = labels.map((_, index) => ({ name: `es-${index + 1}`, address: '10.0.0.1', labels: {}, facts: {} }));
  const each = <T>(values: readonly (T | null)[]) =>
    Object.fromEntries(
      values.map((value, index) => [
        `es-${index + 1}`,
        value === null ? { is: 'absent' as const, reason: 'no file' } : { is: 'value' as const, value },
      ]),
    );
  const none = each<never>(labels.map(() => null));
  const lock = each(labels.map(() => true as const));
  const answers = {
    node: none,
    origin: none,
    found: none,
    founding: none,
    olderLock: none,
    lock,
    dataOrigin: each(labels),
  };
  const parsed = params.parse({ server, ...given });
  const reinstalled = findReinstalled(peers, record, answers, parsed);
  takeOver(peers, { ...answers, reinstalled }, parsed);
  const wanted = { use: 'search', cluster: parsed.cluster, ...server };
  return { ...decide({ peers, record, answers: { ...answers, reinstalled }, wanted }), reinstalled };
}

test('a reinstalled host starts with its own data, and creates no cluster', () => {
  expect(plan([label('es-1')])).toMatchObject({ founder: null, reinstalled: { 'es-1': 'Q' } });
});

test('a cluster recovers after all hosts were reinstalled, unless their disks are from different clusters', () => {
  const two = [label('es-1'), label('es-2')];
  expect(plan([...two, label('es-3')]).recovering).toEqual(['es-1', 'es-2', 'es-3']);
  expect(() => plan([...two, label('es-3', { id: 'Z' })])).toThrow('different clusters');
});

test.each([
  ['without a label', null, formed],
  ['of another node', label('es-2'), formed],
  ['of another cluster', label('es-1', { cluster: 'other' }), formed],
  ['that the controller has no record of', label('es-1'), null],
])('data %s starts only if the site vouches for it', (_, found, record) => {
  expect(() => plan([found], {}, record)).toThrow("reinstalled: ['es-1']");
  expect(plan([found], { reinstalled: ['es-1'] }, record).founder).toBeNull();
});
