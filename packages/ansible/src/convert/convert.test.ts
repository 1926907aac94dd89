import { mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { type Json, type SecretName, secretMarker } from '@rolecall/protocol';
import { declaredBy, type Resource } from '../testing/declared.ts';
import { importRole } from './import-role.ts';
import { readYaml } from './read-yaml.ts';
import { readRole } from './role-folder.ts';
import { writeRole } from './write-role.ts';

const ROOT = join(import.meta.dirname, '../../../..');
const ROLES = join(ROOT, 'test/ansible/project/roles');

let dir: string;
// Write inside the repository, so that the generated code can resolve its imports.
beforeAll(() => {
  mkdirSync(join(ROOT, '.cache'), { recursive: true });
  dir = mkdtempSync(join(ROOT, '.cache/converted-'));
});
afterAll(() => rmSync(dir, { recursive: true, force: true }));

const convert = (name: string) => importRole(join(ROLES, name), name, join(dir, name), { withModules: false });

const resources = (name: string, vars: Readonly<Record<string, Json>> = {}): Promise<readonly Resource[]> =>
  declaredBy(join(ROLES, name), name, join(dir, name), vars);
const idsOf = (list: readonly Resource[]) => list.map(({ kind, key }) => `${kind}:${key}`);
const find = (list: readonly Resource[], id: string) => list.find(({ kind, key }) => `${kind}:${key}` === id);

describe('a converted role', () => {
  test('keeps the order, names and source locations of its tasks', () => {
    convert('common');
    const code = readFileSync(join(dir, 'common/role.ts'), 'utf8');
    const lines = [...code.matchAll(/\(tasks\/main\.yml:(\d+)\)/g)].map(([, line]) => Number(line));
    expect(lines).toEqual([2, 7, 12, 20, 26, 31]);
    expect(code).toContain('// Make the admins (tasks/main.yml:12)');
    expect(code).toContain("t.apt({ name: vars.common_packages, state: 'present' });");
  });

  test('does not use a template that renders differently', () => {
    const differing = new Map([['motd.j2', 'line 2 is longer']]);
    const { outcomes, code } = writeRole(readRole(join(ROLES, 'common')), 'common', { differing });
    const why = 'template motd.j2 would render differently: line 2 is longer';
    expect(outcomes.filter(({ is }) => is === 'left')).toMatchObject([{ at: 'tasks/main.yml:20', why }]);
    expect(code).toContain(`t.todo('tasks/main.yml:20: template: ${why}');`);
  });

  test('declares the resources of its tasks with variables resolved', async () => {
    const vars = {
      admin_group: 'ops',
      admins: [{ name: 'grace' }, { name: 'ada', shell: '/bin/bash' }],
      motd: 'hi {{ team }}',
      team: 'T',
    };
    const list = await resources('common', vars);
    expect(idsOf(list)).toEqual([
      'package:tree',
      'group:ops',
      'user:grace',
      'user:ada',
      'file:/etc/motd',
      'command:Warn about it',
    ]);
    expect(find(list, 'user:ada')?.params).toMatchObject({ groups: ['ops'], append: true, shell: '/bin/bash' });
    expect(find(list, 'file:/etc/motd')?.params).toMatchObject({
      content: '#\n# Ansible managed\n#\nhi T\n - ada,\n - grace\n',
      mode: 0o644,
    });
  });

  test('defers host-dependent conditions to the host', async () => {
    const list = await resources('common');
    expect(find(list, 'command:Warn about it')).toMatchObject({
      params: { argv: ['logger', 'there is a legacy.conf'] },
      onlyIf: ['sh', '-c', "[ -e '/etc/legacy.conf' -o -L '/etc/legacy.conf' ]"],
    });
  });

  test('runs handlers after their notifiers and omits tasks for other systems', async () => {
    const sites = [{ name: 'a.example' }, { name: 'b.example', state: 'absent' }];
    const list = await resources('web', { web_sites: sites, web_port: 8080 });
    expect(idsOf(list)).toEqual([
      'directory:/etc/web/sites',
      'file:/etc/web/sites/a-example.conf',
      'absent:/etc/web/sites/b-example.conf',
      'file:/etc/web/web.conf',
      'command:rebuild the index',
      'command:note the change',
    ]);
    expect(find(list, 'command:rebuild the index')?.params.runOn).toEqual([
      'file:/etc/web/sites/a-example.conf',
      'file:/etc/web/web.conf',
    ]);
    expect(find(list, 'file:/etc/web/web.conf')?.params.content).toContain('user www-data');
  });

  test('merges tasks for the same file and preserves secret markers', async () => {
    const password = secretMarker('store/password' as SecretName);
    const list = await resources('store', { store_password: password });
    expect(find(list, 'file:/etc/store.conf')?.params.content).toBe(`port = 6000\npassword = ${password}\n`);
    expect(
      find(list, 'file:/etc/store.local')?.params.lines.map(({ line }: { readonly line: string }) => line),
    ).toEqual(['port = 6000', 'listen = 127.0.0.1']);
  });

  test('reports an undefined variable by name', async () => {
    await expect(resources('store')).rejects.toThrow('store_password is undefined');
  });
});

test('rejects an encrypted file instead of treating it as empty', () => {
  expect(() => readYaml('$ANSIBLE_VAULT;1.1;AES256\n6162', 'vault.yml')).toThrow('vault.yml is encrypted');
});
