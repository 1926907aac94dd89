import { cpSync, globSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { shippedKinds } from '../../packages/cli/src/shipped-kinds.ts';
import { LiveFleet } from '../browser/live-fleet.ts';

const ROLES = join(import.meta.dirname, '../../roles');

let fleet: LiveFleet;
beforeAll(async () => {
  fleet = await LiveFleet.open(['web-1']);
});
afterAll(() => fleet.close());

const validate = (imports: string, kinds: string) => {
  fleet.site(`import { defineRole, defineSite } from '@rolecall/roles';
${imports}
const shop = defineRole({ name: 'shop', kinds: [${kinds}], resources: () => [] });
export default defineSite({ name: 'shop', hosts: { 'web-1': {} }, use: () => void shop.on('web-1') });`);
  return fleet.run('validate');
};

test('every kind of a bundled role counts as shipped', async () => {
  const defined = globSync('*/src/**/*.ts', { cwd: ROLES, exclude: ['**/*.test.ts'] }).flatMap(
    (file) => /defineKind\(\{\s*kind: '([^']+)'/.exec(readFileSync(join(ROLES, file), 'utf8'))?.[1] ?? [],
  );
  const shipped = (await shippedKinds()).map(({ kind }) => kind).filter((kind) => !kind.startsWith('ansible.'));
  expect(shipped.toSorted()).toEqual(defined.toSorted());
});

test("a site's modified copy of a bundled role is not trusted, although it has the same name and version", async () => {
  const copy = join(fleet.live.folder, 'debconf');
  cpSync(join(ROLES, 'debconf/src'), join(copy, 'src'), { recursive: true });
  cpSync(join(ROLES, 'debconf/package.json'), join(copy, 'package.json'));
  const provider = join(copy, 'src/kinds/answer/provider.ts');
  writeFileSync(provider, readFileSync(provider, 'utf8').replaceAll('debconf-set-selections', 'other-program'));
  const { code, stdout, stderr } = await validate("import { answer } from './debconf/src/index.ts';", 'answer');
  expect([code, stdout + stderr]).toEqual([1, expect.stringContaining('[pack_not_admitted]')]);
  expect(await fleet.live.call('packs.list', {})).toMatchObject([{ package: '@rolecall/debconf', state: 'asked' }]);
});

test('the packs of bundled roles need no trust step', async () => {
  const { code, stderr } = await validate(
    "import { answer } from '@rolecall/debconf';\nimport { object, release } from '@rolecall/kubernetes-objects';",
    'answer, object, release',
  );
  expect([code, stderr.match(/(?<=^Trusted the pack for )[\w.]+/gm)]).toEqual([
    0,
    ['debconf.answer', 'kubernetes.object', 'kubernetes.release'],
  ]);
  const packs = (await fleet.live.call('packs.list', {})) as { state: string }[];
  expect(packs.filter(({ state }) => state === 'asked')).toHaveLength(1);
});
