import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { checkOptions } from '../../../packages/roles/src/recipe-options.ts';
import { buildSite, defineSite } from '../../../packages/roles/src/site.ts';
import { ROW_NAMES } from './row.ts';

const ROLES = join(import.meta.dirname, '../../../roles');

/** Roles that share all their code with another one. */
const SAME_AS: Record<string, string> = { valkey: 'redis' };
/** Roles whose recipes move no data. */
const STATELESS = ['kubelet', 'restund', 'sft'];

const packages = await Promise.all(globSync(`${ROLES}/*/src/index.ts`).map((file) => import(file)));
const definitions = packages
  .flatMap((exports) => Object.values<{ on?: (hosts: string[], params: object) => unknown }>(exports))
  .filter((role) => typeof role.on === 'function')
  .flatMap((role) => {
    const site = defineSite({ name: 'table', hosts: { h1: {} }, use: () => void role.on?.(['h1'], {}) });
    return [...buildSite(site).definitions.values()];
  });

test('every role with recipes, identity files or `storesData` declares its data', () => {
  const undeclared = definitions.filter((role) => (role.recipes ?? role.identity ?? role.storesData) && !role.data);
  expect(undeclared.map(({ name }) => name).sort()).toEqual(STATELESS);
});

test('every role with recipes declares their options', () => {
  expect(definitions.filter((role) => role.recipes && !role.recipeOptions).map(({ name }) => name)).toEqual([]);
});

test.each([
  ['cassandra', 'upgrade', { bakup: 'none' }, 'Its options are: backup=none'],
  ['control-plane', 'restore', { data: 'yes' }, 'use keep'],
  ['elasticsearch', 'backup', { closed: 'yes' }, 'use skip'],
  ['elasticsearch', 'backup', { takeover: 'yes' }, 'closed=skip, take-over=yes'],
  ['mariadb', 'restore', { time: 'noon' }, 'Its options are: relocate=yes|no'],
  ['patroni', 'restore', { unarchived: 'keep' }, 'use discard'],
  ['postgresql', 'drill', { tiem: 'noon' }, 'time=…, backup=…, unarchived=discard'],
] as const)('%s refuses the %s with %j', (use, recipe, given, message) => {
  const declared = definitions.find(({ name }) => name === use)?.recipeOptions?.[recipe] ?? {};
  expect(() => checkOptions({ use, recipe }, { given, begun: false }, declared)).toThrow(message);
});

test('every role with data is in the table', () => {
  const bundled = definitions.filter(({ data }) => data).map(({ name }) => SAME_AS[name] ?? name);
  // The user defines the roles of these two rows.
  expect(new Set(ROW_NAMES)).toEqual(new Set([...bundled, 'ledger', 'service-set']));
});

test('no role builds its own start guard', () => {
  const sources = globSync(`${ROLES}/*/src/**/*.ts`).filter((file) => !file.endsWith('.test.ts'));
  expect(sources.filter((file) => /\bstartGuard\(/.test(readFileSync(file, 'utf8')))).toEqual([]);
});
