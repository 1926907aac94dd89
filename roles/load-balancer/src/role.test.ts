import { defineRole, defineSite, z } from '@rolecall/roles';
import { evaluate } from '@rolecall/roles/testing';
import { loadBalancer } from './role.ts';
import { hasTaken, haveAnswered } from './up.ts';

const web = defineRole({
  name: 'web',
  params: z.object({}),
  resources: () => [],
  outputs: ({ host }) => ({ address: host.address, port: 8080, url: 'unused' }),
});
const call = evaluate(
  defineSite({
    name: 'test',
    hosts: { lb: {}, a: {} },
    use: () => void loadBalancer.on(['lb'], { frontends: { web: { port: 80, backends: web.on(['a']).outputs } } }),
  }),
);
const backends = [
  { address: '10.0.0.3', port: 8080, url: 'unused' },
  { address: '10.0.0.2', port: 8080 },
];
const frontend = { port: 80, backends };
const paramsOf = (frontends: object, more: object = {}) =>
  call({ call: 'params', use: 'load-balancer', params: { frontends, ...more } as never }) as Record<string, never>;

interface Declared {
  readonly kind: string;
  readonly key: string;
  readonly params: Readonly<Record<string, string>>;
}
const on = { use: 'load-balancer', peers: [{ name: 'lb', address: '10.0.0.1', labels: {}, facts: {} }], record: null };
const resources = (frontends: object, more: object = {}, asked: readonly string[] = ['lb']) =>
  call({
    ...{ call: 'resources', ...on, host: 'lb' },
    ...{ params: paramsOf(frontends, more), decided: { asked } },
  } as never) as unknown as readonly Declared[];
const config = (frontends: object, more: object = {}): string =>
  resources(frontends, more).find(({ key }) => key === '/etc/haproxy/haproxy.cfg')?.params.content ?? '';

describe('load-balancer', () => {
  test('requires HAProxy 2.4, because older versions reject its configuration', () => {
    expect(config({ web: frontend })).toContain('option idle-close-on-response');
    const { roles } = call({ call: 'site' }) as unknown as { readonly roles: readonly { readonly name: string }[] };
    expect(roles.find(({ name }) => name === 'load-balancer')).toMatchObject({
      needs: { packages: { haproxy: '2.4' } },
    });
    expect(resources({ web: frontend }).find(({ kind }) => kind === 'package')?.params).toMatchObject({
      atLeast: '2.4',
    });
  });

  test('lists every back end of a front end in a stable order', () => {
    const text = config({ web: { ...frontend, check: '/health', balance: 'leastconn' } });
    const section = text.slice(text.indexOf('listen web'));
    expect(section).toMatch(/^listen web\n {4}bind \*:80\n {4}mode http\n/);
    expect(section).toContain('    balance leastconn\n    option httpchk GET /health\n');
    const servers = section.matchAll(/^ {4}server (\S+) (\S+) .* agent-send "(.*)"$/gm);
    expect(Array.from(servers, ([, ...words]) => words)).toEqual([
      ['10.0.0.2:8080', '10.0.0.2:8080', String.raw`load-balancer.web 8080\n`],
      ['10.0.0.3:8080', '10.0.0.3:8080', String.raw`load-balancer.web 8080\n`],
    ]);
    expect(
      config({ web: { ...frontend, backends: backends.toReversed(), check: '/health', balance: 'leastconn' } }),
    ).toBe(text);
  });

  test('binds to the configured addresses, including floating ones', () => {
    const text = config({ web: frontend }, { bind: ['*', '::', '10.0.0.100', 'fd00::5'] });
    expect(text.match(/^ {4}bind .*:80\b.*$/gm)).toEqual([
      '    bind *:80',
      '    bind [::]:80 v6only',
      '    bind 10.0.0.100:80 transparent',
      '    bind [fd00::5]:80 transparent',
    ]);
  });

  test('validates the configuration first, and reloads instead of restarting', () => {
    const declared = resources({ web: frontend });
    expect(declared.map(({ kind }) => kind)).toEqual(['package', 'file', 'directory', 'file', 'service']);
    expect(declared.at(1)?.params.validate).toEqual(['haproxy', '-c', '-f', '{}']);
    expect(declared.at(-1)?.params).toEqual({
      ...{ name: 'haproxy', enabled: true, running: true },
      reloadOn: ['file:/etc/haproxy/haproxy.cfg'],
      reloadCommand: ['/usr/local/lib/rolecall/haproxy-reload', '8404'],
    });
  });

  test("serves a certificate from the controller's authority, and reloads when it changes", () => {
    const frontends = { site: { ...frontend, port: 443, tls: { names: ['www.example.net'] } } };
    const declared = resources(frontends);
    const path = '/etc/haproxy/certs/site.pem';
    expect(declared.find(({ kind }) => kind === 'certificate')?.params).toMatchObject({
      ...{ path, keyPath: `${path}.key`, from: 'controller', names: ['www.example.net'], ports: [443] },
    });
    expect(declared.at(-1)?.params.reloadOn).toContain(`certificate:${path}`);
    expect(config(frontends)).toContain(`bind *:443 ssl crt ${path} alpn h2,http/1.1\n`);
  });

  test("verifies TLS back ends against the controller's authority", () => {
    expect(config({ store: { ...frontend, backendTls: true, drain: 0 } })).toContain(
      'server 10.0.0.2:8080 10.0.0.2:8080 ssl verify required ca-file /etc/haproxy/services-authority.crt\n',
    );
  });

  test.each([
    ['two front ends on one port', { a: frontend, b: frontend }, {}, 'b and a both use port 80'],
    ['a front end on the metrics port', { a: { ...frontend, port: 8404 } }, {}, 'a and the metrics page (`metrics`)'],
    [
      'a front end without back ends',
      { a: { port: 80, backends: [] } },
      {},
      'frontends.a.backends: at least one back end is required',
    ],
    ['an empty set of front ends', {}, {}, 'at least one front end is required'],
    ['a name with a space', { 'a b': frontend }, {}, 'invalid front end name "a b": use only letters, digits'],
    ['TLS without a certificate', { a: { ...frontend, tls: {} } }, {}, 'frontends.a.tls: TLS needs a certificate'],
    ['a timeout of 0', { a: frontend }, { timeouts: { server: 0 } }, 'timeouts.server: must be greater than 0'],
    ['back ends without a port', { a: { port: 80, backends: [{ address: 'x' }] } }, {}, '`backendPort` is required'],
    ['a check with a line break', { a: { ...frontend, check: '/\nuser root' } }, {}, 'expected a path such as /health'],
    ['an unknown key', { a: { ...frontend, chekc: '/' } }, {}, 'Unrecognized key: "chekc"'],
  ])('rejects %s', (_, frontends, more, message) => {
    expect(() => paramsOf(frontends, more)).toThrow(message);
  });
});

describe('a back end', () => {
  const at = (part: string) =>
    call({ call: part, ...on, use: 'web', host: 'lb', params: {}, decided: {} } as never) as unknown as Declared[];

  test('gets the agent check service without any support from its own role', () => {
    expect(at('resources').map(({ kind, key }) => `${kind}:${key}`)).toEqual([
      'directory:/usr/local/lib/rolecall',
      'file:/usr/local/lib/rolecall/backend-answer',
      'unit:rolecall-backend@.service',
      'unit:rolecall-backend.socket',
      'service:rolecall-backend.socket',
    ]);
  });

  test('is drained from its front ends before a change and restored afterwards', () => {
    const [out, back] = [...at('drain'), ...at('undrain')].map(({ key, params }) => [key, params.argv?.slice(3)]);
    expect(out).toEqual(['leave load-balancer', ['sh', 'out', '30', 'load-balancer.web']]);
    expect(back).toEqual(['return to load-balancer', ['sh', 'back', 'load-balancer.web']]);
  });
});

describe('an existing HAProxy', () => {
  const HAND_WRITTEN = 'frontend shop\n  bind :80\n  default_backend shops\nbackend shops\n  server s 10.0.0.9:80\n';
  const value = (of: unknown) => ({ lb: { is: 'value', value: of } });
  const decide = (content: string, { sections = '', exitCode = 1, settings = '' } = {}) =>
    call({
      ...{ call: 'decide', ...on, decided: {}, params: paramsOf({ shop: frontend }, { sections }) },
      answers: {
        config: value({ size: content.length, mode: 0o644, content }),
        serving: value({ exitCode: 0, stdout: 'shop\nremoved\n', stderr: '' }),
        shipped: value({ exitCode, stdout: '', stderr: '' }),
        elsewhere: value({ size: settings.length, mode: 0o644, content: settings }),
      },
    } as never);

  test('is replaced only if the site covers all of its sections', () => {
    expect(() => decide(HAND_WRITTEN)).toThrow(
      '/etc/haproxy/haproxy.cfg on lb was written by hand and contains sections that are missing from the site: `backend shops`',
    );
    expect(decide(HAND_WRITTEN, { sections: 'backend shops\n  server s 10.0.0.9:80' })).toEqual({
      asked: ['lb'],
      serving: ['shop'],
    });
    expect(decide(config({ other: frontend }))).toEqual({ asked: ['lb'], serving: ['shop'] });
    expect(decide(HAND_WRITTEN, { exitCode: 0 })).toEqual({ asked: ['lb'], serving: ['shop'] });
  });

  test('is refused if it uses another configuration file', () => {
    expect(() => decide('', { settings: 'CONFIG="/srv/lb.cfg"\n' })).toThrow('HAProxy on lb reads /srv/lb.cfg');
    expect(decide('', { settings: '#CONFIG="/srv/lb.cfg"\n' })).toEqual({ asked: ['lb'], serving: ['shop'] });
  });

  test('is not changed if its configuration could not be read', () => {
    expect(resources({ web: frontend }, {}, [])[0]).toMatchObject({ kind: 'assert', params: { command: ['false'] } });
  });
});

describe('the health check', () => {
  const params = paramsOf({ web: frontend }) as never;
  const table = (...rows: readonly string[]) => ({
    status: 200,
    body: ['# pxname,svname,status,check_status,agent_status,', ...rows, ''].join('\n'),
  });
  const isUpWith = (second: string) => haveAnswered(table('web,10.0.0.2:8080,UP,L4OK,CHECKED,', second), params);

  test('fails if a front end that served before the run has lost all its back ends', () => {
    const dead = table('web,10.0.0.2:8080,DOWN,L4CON,,', 'web,10.0.0.3:8080,DOWN,L4CON,,');
    expect(haveAnswered(dead, params, ['web'])).toMatch('the front end web has no live back end');
    expect(haveAnswered(dead, params, [])).toMatchObject({ note: expect.stringContaining('are not responding') });
  });

  test('passes only with the digest of the new configuration', () => {
    const digest = /string (\S+) if \{ path \/configuration \}/.exec(config({ web: frontend }))?.[1] ?? '';
    expect(config({ web: { ...frontend, port: 81 } })).not.toContain(digest);
    expect(hasTaken({ status: 200, body: digest }, digest)).toBe(true);
    expect(hasTaken({ status: 200, body: 'another' }, digest)).toMatch('it is still using its old configuration');
  });

  test('waits until every back end has been checked', () => {
    expect(isUpWith('web,10.0.0.3:8080,UP,INI,INI,')).toBe('1 of 2 back ends have been checked');
    expect(isUpWith('web,10.0.0.3:8080,DOWN 1/2,L4OK,CHECKED,')).toBe('1 of 2 back ends have been checked');
    expect(isUpWith('web,10.0.0.3:8080,UP,L4OK,CHECKED,')).toBe(true);
  });

  test('warns about a back end that is down or cannot be drained', () => {
    expect(isUpWith('web,10.0.0.3:8080,DOWN,L4CON,L4CON,')).toEqual({
      note: 'back ends that are not responding: 10.0.0.3:8080 of web [code: backend_down]',
    });
    expect(isUpWith('web,10.0.0.3:8080,UP,L4OK,L4TOUT,')).toEqual({
      note: 'back ends that cannot be drained because port 9707 is not responding: 10.0.0.3:8080 of web [code: backend_not_drainable]',
    });
  });

  test('ignores back ends that are missing from a truncated response', () => {
    const { body } = table('web,10.0.0.2:8080,UP,L4OK,CHECKED,');
    expect(haveAnswered({ status: 200, body: `${body}web,10.0` }, params)).toBe(true);
  });
});
