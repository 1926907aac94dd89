import { ConnectionError } from '@rolecall/roles/program';
import { AWKWARD } from '../../testing/contract.ts';
import { respond } from '../../testing/fake-cluster/server.ts';
import { runScenario, sweepScenario, type World } from '../../testing/simulation.ts';
import type { Transport } from '../api/transport.ts';
import { openSession, type Session } from '../session.ts';
import { RawJson, stringify } from './raw-json.ts';
import { reindex } from './reindex.ts';

const COPY = 'people-reindexed-v8';
const BEFORE = { kept: AWKWARD, changed: '{"n":1}', deleted: '{}' };
const AFTER = { kept: AWKWARD, changed: '{"n":2}', added: '{}' };

function prepare({ cluster }: World): void {
  cluster.createIndex('people').aliases.push('everyone');
  cluster.templateAliases = ['from-template'];
  for (const [id, source] of Object.entries(BEFORE)) cluster.write('people', id, source);
  cluster.beforeBlock = () => {
    cluster.beforeBlock = undefined;
    cluster.write('people', 'changed', AFTER.changed);
    cluster.write('people', 'added', AFTER.added);
    cluster.write('people', 'deleted');
  };
}

/** A task that was killed can leave a block or an empty copy. The next one cannot know whose they are, so it asks. */
const reindexAsAdvised = (session: Session, { cluster }: World, mode: string): Promise<void> =>
  reindex(session, 'people', mode).catch((error: Error) => {
    if (error.message.startsWith('people has a block')) cluster.index('people').isBlocked = false;
    else if (error.message.startsWith(`${COPY} already exists`)) cluster.indexes.delete(COPY);
    else throw error;
    return reindex(session, 'people', mode);
  });

test.each(['', 'blocked'])('in the mode "%s", no fault changes a document, and only a crash leaves a block', (mode) =>
  sweepScenario({
    prepare,
    run: (session, world) => reindexAsAdvised(session, world, mode),
    always({ cluster }, { status }) {
      expect(cluster.sourcesOf('everyone')).toEqual(cluster.beforeBlock === undefined ? AFTER : BEFORE);
      if (status !== 'crashed') expect(cluster.index('people').isBlocked).toBe(false);
    },
    onSuccess: ({ cluster }) =>
      expect([...cluster.indexes.values()]).toMatchObject([{ name: COPY, aliases: ['people', 'everyone'] }]),
  }),
);

test("leaves another index with the copy's name alone", async () => {
  const { error, calls } = await runScenario({
    prepare: ({ cluster }) => ['people', COPY].map((name) => cluster.createIndex(name)),
    run: (session) => reindex(session, 'people'),
  });
  expect(error?.message).toContain(`${COPY} already exists`);
  expect(calls.filter((call) => /PUT|POST|DELETE/.test(call))).toEqual([]);
});

test('keeps writes blocked while a switch without a reply may still happen', async () => {
  const { world, status, output } = await runScenario({
    prepare,
    run(session, { cluster }) {
      const transport: Transport = async (request) => {
        if (request.path === '/_aliases') throw new ConnectionError('no reply', { wasSent: true });
        return respond(cluster, request);
      };
      return reindex(openSession(session, transport), 'people');
    },
  });
  expect([status, world.cluster.index('people').isBlocked]).toEqual(['failed', true]);
  expect(output.at(-1)).toMatch(/writes to people stay blocked.*writes_blocked/);
});

test('raw JSON keeps large numbers and invalid UTF-8, and rejects a truncated reply', () => {
  const source = Buffer.from(' {"a":"\xed\xa0\xbd"} ', 'latin1');
  const hit = new RawJson(
    Buffer.concat([Buffer.from('{"version":9007199254740993,"source":'), source, Buffer.from('}')]),
  );
  expect(hit.member('source').bytes).toEqual(source);
  expect(stringify({ versions: [hit.member('version')], routing: undefined })).toBe('{"versions":[9007199254740993]}');
  expect(() => new RawJson(hit.bytes.subarray(0, -1)).members).toThrow('not valid JSON');
});
