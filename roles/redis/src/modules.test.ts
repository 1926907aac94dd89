import { readServer } from './answers.ts';
import type { Installation } from './installation.ts';
import { decideModules, restoreNotes } from './modules.ts';
import type { Observed } from './observed.ts';
import type { Params } from './params.ts';

const JSON_MODULE = '/usr/lib/redis/modules/rejson.so';
const OWN = '/opt/tally.so 5';
const FROM_REDIS = { installed: false, version: '6:8.8.0-1rl1~trixie1' };
const HOST: Installation = {
  version: '5:8.0.2-3',
  installed: true,
  member: false,
  modules: [],
  included: [],
  databases: 16,
  other: null,
};

interface Setup {
  /** db-1 is the primary. Null stands for a host that did not respond. */
  readonly hosts: readonly (Partial<Installation> | null)[];
  readonly loaded?: readonly string[];
  /** The number of databases of db-1's running server. */
  readonly databases?: number;
  readonly settings?: Params['settings'];
}

function decide({ hosts, loaded = [], databases = 16, settings = {} }: Setup) {
  const server = readServer(
    `role:master\ndb0:keys=1,\n${loaded.map((name) => `module:name=${name},ver=1\n`).join('')}`,
  );
  const answers: Observed = {
    primary: {},
    watched: {},
    databases: { 'db-1': { is: 'value', value: databases } },
    server: server === undefined ? {} : { 'db-1': { is: 'value', value: server } },
    installation: Object.fromEntries(
      hosts.map((host, index) => [
        `db-${index + 1}`,
        host === null ? { is: 'unknown', reason: 'timed out' } : { is: 'value', value: { ...HOST, ...host } },
      ]),
    ),
  };
  return decideModules({ engine: 'redis', settings }, answers, 'db-1');
}

test("a new member gets the primary's modules and databases, and needs the files that its package lacks", () => {
  const primary = { member: true, modules: [JSON_MODULE, OWN], databases: 32 };
  expect(decide({ hosts: [primary, { installed: false }, FROM_REDIS, { modules: ['/srv/tally.so'] }] })).toEqual({
    modules: [JSON_MODULE, OWN],
    databases: 32,
    copyingModules: ['db-2', 'db-3', 'db-4'],
    moduleFiles: { 'db-2': [JSON_MODULE, '/opt/tally.so'], 'db-3': ['/opt/tally.so'], 'db-4': [JSON_MODULE] },
  });
});

test('another member stands in for a primary that does not respond', () => {
  expect(decide({ hosts: [null, { member: true, modules: [OWN] }, {}] }).modules).toEqual([OWN]);
});

test("a new member gets the running primary's number of databases", () => {
  expect(decide({ hosts: [{}, {}], databases: 32 }).databases).toBe(32);
});

test.each([true, false])('rejects fewer databases than a server with data has (member: %s)', (member) => {
  const setup = { hosts: [{ member }], databases: 32 };
  expect(() => decide({ ...setup, settings: { databases: '16' } })).toThrow('set it to at least 32');
  expect(() => decide({ ...setup, settings: { databases: '32' } })).not.toThrow();
});

test("a member's module may be replaced by another file", () => {
  const settings = { loadmodule: '/opt/tally-2.so' };
  expect(decide({ hosts: [{ member: true, modules: [OWN] }, {}], settings })).toEqual({});
});

test('built-in modules need no line', () => {
  expect(decide({ hosts: [{}], loaded: ['vectorset'] })).toEqual({});
});

test('warns about a declared module that a host lacks, unless its package will install it', () => {
  const hosts = [{}, { ...FROM_REDIS, missing: [JSON_MODULE, '/opt/tally.so'] }];
  expect(decide({ hosts, settings: { loadmodule: [JSON_MODULE, OWN] } }).warnings).toEqual([
    expect.stringContaining('db-2 lacks /opt/tally.so from settings.loadmodule'),
  ]);
});

test("accepts Redis's own package on all hosts, or with a declared list", () => {
  expect(decide({ hosts: [FROM_REDIS, FROM_REDIS] })).toEqual({});
  expect(decide({ hosts: [{ member: true }, FROM_REDIS], settings: { loadmodule: [] } })).toEqual({});
});

describe("a backup's note", () => {
  const notes = (modules: readonly string[]) =>
    restoreNotes({ engine: 'redis', settings: {} }, { modules, databases: 32 });

  test('lists every module with its arguments', () => {
    expect(notes([JSON_MODULE, OWN])).toEqual([
      expect.stringContaining(`loadmodule: ["${JSON_MODULE}", "/opt/tally.so 5"], databases: "32"`),
    ]);
  });

  test('is split without loss if it is too long', () => {
    const modules = [...Array.from({ length: 20 }, () => JSON_MODULE), `${OWN} ${'x'.repeat(900)}`];
    expect(Math.max(...notes(modules).map(({ length }) => length))).toBeLessThanOrEqual(500);
    expect(notes(modules).join('')).toContain(`["${modules.join('", "')}"], databases: "32"`);
  });
});

test.each<[string, Setup, RegExp]>([
  ['loaded at runtime', { hosts: [{}], loaded: ['tally'] }, /db-1 has loaded modules \(tally\) that are not all in/],
  ['in an included file', { hosts: [{ included: ['/etc/redis/m.conf'] }] }, /in \/etc\/redis\/m\.conf: move/],
  ['with a relative path', { hosts: [{ modules: ['./tally.so'] }] }, /use its absolute path/],
  [
    'that a take-over would unload',
    { hosts: [{ modules: [OWN] }], settings: { loadmodule: [] } },
    /add \/opt\/tally\.so to the list/,
  ],
  [
    'that a formed cluster would unload',
    { hosts: [{ member: true, modules: [JSON_MODULE, OWN] }], settings: { loadmodule: JSON_MODULE } },
    /add \/opt\/tally\.so to the list/,
  ],
  ["that only a new member's package has", { hosts: [{ member: true }, FROM_REDIS] }, /db-2 would install Redis's own/],
  ["that only the primary's package has", { hosts: [FROM_REDIS, { installed: false }] }, /modules that db-2 lacks/],
  [
    'that could not be read',
    { hosts: [null, {}] },
    /could not read which modules the primary db-1 loads \(timed out\)/,
  ],
])('rejects modules %s', (_, setup, message) => {
  expect(() => decide(setup)).toThrow(message);
});

test('warns about the module settings that a new member will lack', () => {
  const primary = { modules: [OWN], moduleSettings: ['tally.size'] };
  expect(decide({ hosts: [primary, {}] }).warnings).toEqual([expect.stringMatching(/^db-2 .* of db-1: tally\.size/)]);
  expect(decide({ hosts: [primary, {}], settings: { 'tally.size': '5' } }).warnings).toBeUndefined();
  expect(decide({ hosts: [primary, { member: true }] }).warnings).toBeUndefined();
});
