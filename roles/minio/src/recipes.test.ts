import { defineSite } from '@rolecall/roles';
import { evaluate } from '@rolecall/roles/testing';
import { minio } from './role.ts';

const names = ['m-1', 'm-2', 'm-3'];
const program = { version: '1', sha256: 'a'.repeat(64) };
const secret = (name: string) => `\u{E000}secret:${name}\u{E001}`;
const given = {
  release: program,
  client: program,
  root: { user: secret('minio/user'), password: secret('minio/password') },
};
const call = evaluate(
  defineSite({
    name: 'test',
    hosts: Object.fromEntries(names.map((name) => [name, {}])),
    use: ({ secret: named }) =>
      void minio.on(names, {
        release: program,
        client: program,
        root: { user: named('minio/user'), password: named('minio/password') },
      }),
  }),
);
const peers = names.map((name, index) => ({ name, address: `10.0.0.${index + 1}`, labels: {}, facts: {} }));
const context = (former = 'none', members: readonly object[] = peers) => ({
  use: 'minio',
  params: call({ call: 'params', use: 'minio', params: given as never }),
  peers: members,
  record: { founder: 'm-1', formed: true },
  decided: { deployment: 'one' },
  wish: { recipe: 'replace', use: 'minio', host: 'm-2', to: null, given: {}, ticket: 'a-ticket', former },
});

interface Step {
  readonly does: string;
  readonly name?: string;
  readonly on?: readonly string[];
  readonly hosts?: readonly string[];
}
const replace = (former?: string) =>
  call({ call: 'recipe', ...context(former) } as never) as unknown as {
    readonly steps: readonly Step[];
    readonly locks: readonly object[];
  };
const stepSummaries = (steps: readonly Step[]) =>
  steps.map(({ does, name, on, hosts }) => [does, name ?? '', (on ?? hosts ?? []).join()].join(' '));

describe('a rebuilt host', () => {
  test('is started once the others have a quorum, then filled and fully scanned', () => {
    const { steps, locks } = replace();
    expect(stepSummaries(steps)).toEqual([
      'require replace-others m-1,m-3',
      'require replace-lost m-1,m-3',
      'apply  m-1,m-3',
      'apply  m-2',
      'wait replace-filled m-2,m-1,m-3',
      'run replace-heal m-1,m-2,m-3',
      'wait replace-whole m-1,m-2,m-3',
    ]);
    expect(locks).toEqual([{ of: 'cluster', cluster: 'minio', lock: 'topology' }]);
  });

  test('does not have to be offline when the recipe is resumed', () => {
    expect(stepSummaries(replace('begun').steps)).not.toContain('require replace-lost m-1,m-3');
  });

  test('cannot be the only host', () => {
    const [, only] = peers;
    expect(() => call({ call: 'recipe', ...context('none', [only as object]) } as never)).toThrow(
      'cannot replace the only MinIO host',
    );
  });

  const judge = (step: string, stdout: string, exitCode = 0, stderr = '', more: object = {}) =>
    call({
      call: 'judgeStep',
      ...context(),
      step,
      answer: { is: 'value', value: { exitCode, stdout, stderr, ...more } },
    } as never);

  const whole = names
    .map((name) => `server online ${name}:9000 99\ndrive ok https://${name}:9000/1\ndrive ok https://${name}:9000/2\n`)
    .join('');

  test.each(['replace-filled', 'replace-whole'])('%s waits for a drive that is blank, offline or healing', (step) => {
    const withDrive = (line: string) => judge(step, whole.replace('drive ok https://m-2:9000/1', line));
    expect(judge(step, whole)).toMatchObject({ holds: true });
    expect(withDrive('drive unformatted https://m-2:9000/1')).toMatchObject({ holds: false });
    expect(withDrive('drive offline https://m-2:9000/1')).toMatchObject({ holds: false });
    expect(withDrive('drive ok https://m-2:9000/1 healing')).toMatchObject({ holds: false });
  });

  test('does not count as healed if the drive list was truncated', () => {
    expect(judge('replace-filled', whole)).toEqual({ holds: true, why: '' });
    expect(judge('replace-filled', whole, 0, '', { cut: true })).toMatchObject({ holds: false });
  });

  test('does not count as lost if it responds or the others have no quorum', () => {
    const servers = (state: string) =>
      `server online m-1:9000 99\nserver ${state} m-2:9000 0\nserver online m-3:9000 99\n`;
    expect(judge('replace-lost', servers('offline'))).toEqual({ holds: true, why: '' });
    expect(judge('replace-lost', servers('online'))).toMatchObject({
      holds: false,
      why: expect.stringContaining('it is still responding'),
    });
    expect(judge('replace-others', '', 1, 'there is no write quorum\n')).toEqual({
      holds: false,
      why: 'there is no write quorum',
    });
  });
});

test('explains each unsupported recipe', () => {
  const { roles } = call({ call: 'site' }) as unknown as { readonly roles: readonly { readonly cannot?: object }[] };
  expect(Object.keys(roles[0]?.cannot ?? {}).sort()).toEqual(['decommission', 'move', 'successor', 'upgrade']);
});
