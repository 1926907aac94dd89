import { FakeHost } from '../fake-host.ts';
import { artifactProvider as provider } from './provider.ts';
import { artifact } from './resource.ts';

const OLD = '1'.repeat(64);
const UPLOAD = '/opt/app/1/uploads/photo';
const paramsOf = (more: object) =>
  artifact.params.parse({ path: '/opt/app', version: '2', sha256: '2'.repeat(64), format: 'tar', keep: 1, ...more });

/** The host knows no commands, so any attempt to delete the version throws. */
const hostWithUpload = () =>
  new FakeHost({
    files: {
      '/opt/app/1/.rolecall-artifact': JSON.stringify({ sha256: OLD, at: '2026-01-01', entries: ['payload'] }),
      '/opt/app/1/payload': 'app',
      [UPLOAD]: 'pixels',
    },
  });

async function apply(host: FakeHost, params: ReturnType<typeof paramsOf>) {
  const [found] = await provider.read(host, [params]);
  await provider.write(host, [{ params, found } as never]);
  const [after] = await provider.read(host, [params]);
  return after?.is === 'present' ? after.state : undefined;
}

test('pruning keeps a version with an added file, and warns', async () => {
  const state = await apply(hostWithUpload(), paramsOf({}));
  expect(state).toMatchObject({ current: '2', surplus: [] });
  expect(provider.warnings?.(paramsOf({}), state)).toEqual([expect.stringContaining(`${UPLOAD} was added`)]);
});

test('a repackaged version does not replace it', async () => {
  await expect(apply(hostWithUpload(), paramsOf({ version: '1', previous: [OLD] }))).rejects.toThrow(UPLOAD);
});

test('a rollback keeps it, and so does a removal that is not forced', async () => {
  const [host, params] = [hostWithUpload(), paramsOf({ version: '1', sha256: OLD })];
  const prior = { state: { folder: false, current: null, currentSha256: null, versionSha256: null } };
  await provider.restore?.(host, params, prior);
  expect(await provider.capture?.(host, params, undefined, prior)).toEqual(prior);
  expect(await provider.neededBy?.(host, [params, params], [false, true])).toEqual([
    expect.stringContaining(UPLOAD),
    undefined,
  ]);
});

test('a forced removal records that a rollback cannot bring it back', async () => {
  const unsaved = (going: boolean) =>
    provider.unsaved?.(hostWithUpload(), { params: paramsOf({}), state: undefined, going });
  expect([await unsaved(true), await unsaved(false)]).toEqual(['added or changed files', undefined]);
});

test('warns that new options do not reach a version without a recorded layout', async () => {
  const before = paramsOf({ version: '1', sha256: OLD });
  const params = { ...before, strip: 1 };
  const state = await apply(hostWithUpload(), params);
  expect(provider.warningsAboutEdit?.(before, params, state)).toEqual([expect.stringContaining('have no effect')]);
  expect(provider.warningsAboutEdit?.(params, params, state)).toEqual([]);
});

test('the warning about another owner does not suggest deleting it', async () => {
  const params = paramsOf({ version: '1', sha256: OLD, owner: 'app' });
  expect(provider.warnings?.(params, await apply(hostWithUpload(), params))).toEqual([
    expect.stringContaining('not as declared [hint: to unpack it again, move /opt/app/1 away]'),
  ]);
});
