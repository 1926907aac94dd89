import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { fromTerraform, RoleError } from './index.ts';

const db = (key: number, name = `db-${key}`) => ({
  resource: `module.eu.aws_instance.db[${key}]`,
  key,
  name,
  labels: { tier: 'db' },
  addresses: { private: `10.0.0.${key}`, public: `198.51.100.${key}` },
});
const web = {
  resource: 'aws_instance.web',
  name: 'Web.example.com',
  labels: {},
  addresses: { public: '198.51.100.9' },
};

describe('fromTerraform', () => {
  let directory: string;
  beforeEach(() => {
    directory = mkdtempSync(join(tmpdir(), 'rolecall-terraform-'));
  });
  afterEach(() => rmSync(directory, { recursive: true, force: true }));

  /** Writes machines in the format that a bundle contains. */
  const given = (...machines: object[]): URL => {
    const file = join(directory, 'machines.json');
    writeFileSync(file, JSON.stringify(machines));
    return pathToFileURL(file);
  };

  test('converts machines to hosts, named as in enrollment', () => {
    expect(fromTerraform(given(db(1), web))).toEqual({
      'db-1': { labels: { tier: 'db' }, address: '10.0.0.1', addresses: { public: '198.51.100.1' } },
      web: { labels: {}, address: '198.51.100.9', addresses: { public: '198.51.100.9' } },
    });
  });

  test.each([
    ['aws_instance.web', ['web']],
    ['module.eu', ['db-1', 'db-2']],
    ['module.eu.aws_instance.db', ['db-1', 'db-2']],
    ['module.eu.aws_instance.db[2]', ['db-2']],
    [
      ['aws_instance.web', 'module.eu.aws_instance.db[1]'],
      ['db-1', 'web'],
    ],
  ])('selects machines by %j', (only, names) => {
    expect(Object.keys(fromTerraform(given(db(1), db(2), web), { only }))).toEqual(names);
  });

  test('applies custom names and labels', () => {
    const hosts = fromTerraform(given(db(1, 'db'), db(2, 'db')), {
      name: ({ name, key }) => `${name}-${key}`,
      labels: { site: 'a' },
    });
    expect(hosts).toMatchObject({ 'db-1': { labels: { tier: 'db', site: 'a' } }, 'db-2': {} });
  });

  test('can name hosts after their own hostname', () => {
    const machine = { ...db(1), hostname: 'ip-10-0-0-1.internal' };
    expect(Object.keys(fromTerraform(given(machine), { name: ({ hostname }) => hostname }))).toEqual(['ip-10-0-0-1']);
  });

  test.each([
    [
      'two machines with the same name',
      () => fromTerraform(given(db(1, 'db'), db(2, 'DB'))),
      'module.eu.aws_instance.db[1] and module.eu.aws_instance.db[2] are both called db: ' +
        "give them unique names with `{ name: ({ name, key }) => name + '-' + key }`",
    ],
    [
      'a machine name that is not a valid host name',
      () => fromTerraform(given({ ...web, name: 'Web Server' })),
      'aws_instance.web is called "Web Server", which is not a valid host name: set one with `{ name: ({ resource, key }) => … }`',
    ],
    [
      'a machine without a name',
      () => fromTerraform(given({ ...web, name: '' })),
      'aws_instance.web has no name: set one with `{ name: ({ resource, key }) => … }`',
    ],
    [
      'an address that no machine has',
      () => fromTerraform(given(db(1), db(2), web), { only: 'aws_instance.db' }),
      'no machine in the state matches aws_instance.db; available: module.eu.aws_instance.db, aws_instance.web',
    ],
    [
      'a file that is not in the bundle',
      () => fromTerraform('terraform.tfstate'),
      "the state is read when the site is bundled, so pass the file name as a literal: `fromTerraform('FILE')`",
    ],
  ])('reports a clear error for %s', (_, make, message) => {
    expect(make).toThrow(RoleError);
    expect(make).toThrow(`fromTerraform: ${message}`);
  });
});
