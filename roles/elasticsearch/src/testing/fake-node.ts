import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir, userInfo } from 'node:os';
import { basename, join } from 'node:path';
import { text } from 'node:stream/consumers';
import type { RawAnswers } from '@rolecall/roles';
import clusterProgram from '../host/cluster.program.ts';
import type { NodeSettings } from '../host/settings.ts';
import snapshotProgram from '../host/snapshots.program.ts';
import { MEMBER_PROGRAM } from '../member-program.ts';
import { relocate, runTask, tasksOf } from './run-task.ts';

/** An address that refuses connections. */
export const NOWHERE = 'http://127.0.0.1:1';

/** A fake node's files and HTTP API. The role's scripts run against it in a real shell, and its programs in this process. */
export interface FakeNode {
  /** A body or an error status for each method and path. A key with the `?h=` columns takes precedence. */
  answers: Record<string, string | number>;
  /** The path and body of each PUT request. */
  put: string[];
  /** The credentials of the last request. */
  asker: string;
  folder: string;
  url: string;
  /** Sets member.conf and the programs' settings, with `variables` as overrides. */
  set(variables?: Readonly<Record<string, string>>): void;
  run(argv: readonly string[]): Promise<RawAnswers['command']>;
  member(...args: readonly string[]): Promise<RawAnswers['command']>;
  snapshots(task: string, options: object): Promise<RawAnswers['command']>;
}

const defaults = ({ url, folder }: FakeNode) => ({
  name: 'es-1',
  cluster: 'one',
  here: url,
  others: '',
  recovery: '0',
  moving: '0',
  absence: '60',
  masters: 'es-1 es-2 es-3',
  election: 'voting',
  initial: 'cluster.initial_master_nodes',
  version: '8.19.21',
  login: '',
  authority: '',
  home: join(folder, 'home'),
  account: userInfo().username,
  data: join(folder, 'data'),
  founding: join(folder, 'founding'),
  member_of: join(folder, 'member-of'),
  indices: join(folder, 'indices'),
});

type Variables = ReturnType<typeof defaults>;

const settingsOf = (variables: Variables): NodeSettings => ({
  name: variables.name,
  cluster: variables.cluster,
  product: 'elasticsearch',
  url: variables.here,
  peers: variables.others.split(' ').filter(Boolean),
  ...(variables.authority === '' ? {} : { trust: { authorityFile: variables.authority, system: false } }),
  recoveryMs: Number(variables.recovery) * 1000,
  movingMs: Number(variables.moving) * 1000,
  absenceMs: Number(variables.absence) * 1000,
  masters: variables.masters.split(' ').length,
  needsQuorum: variables.election === 'zen',
  hasMappingTypes: false,
  indexes: readdirSync(variables.indices).map((file) => basename(file, '.json')),
});

function serve(node: FakeNode): void {
  const server = createServer(async (request, response) => {
    const { pathname, searchParams } = new URL(request.url ?? '', node.url);
    node.asker = Buffer.from(`${request.headers.authorization}`.replace('Basic ', ''), 'base64').toString();
    const sent = await text(request);
    if (request.method === 'PUT') node.put.push(`${pathname} ${sent.trim()}`);
    const key = `${request.method} ${pathname}`;
    const answer = node.answers[`${key}?h=${searchParams.get('h')}`] ?? node.answers[key] ?? 404;
    if (typeof answer === 'number') response.writeHead(answer).end();
    else response.writeHead(200).end(request.method === 'HEAD' ? undefined : answer);
  });
  beforeAll(async () => {
    await once(server.listen(0, '127.0.0.1'), 'listening');
    node.url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  });
  afterAll(() => {
    server.closeAllConnections();
    server.close();
  });
}

/** Registers hooks that give each test of the file a fresh node. */
export function fakeNode(): FakeNode {
  let current: Variables;
  const node: FakeNode = {
    answers: {},
    put: [],
    asker: '',
    folder: '',
    url: '',
    set(variables = {}) {
      current = { ...defaults(node), ...variables };
      const lines = Object.entries(current).map(([name, value]) => `${name}='${value}'\n`);
      writeFileSync(join(node.folder, 'member.conf'), lines.join(''));
    },
    run: ([program = '', ...args]) =>
      new Promise((resolve) => {
        const local = args.map((arg) => relocate(arg, node.folder));
        execFile(program, local, (error, stdout, stderr) =>
          resolve({ exitCode: typeof error?.code === 'number' ? error.code : Number(error !== null), stdout, stderr }),
        );
      }),
    member: (...args) =>
      tasksOf(clusterProgram).has(args[0] ?? '')
        ? runTask(clusterProgram, args, settingsOf(current), node.folder)
        : node.run(['sh', '-c', MEMBER_PROGRAM, 'elasticsearch-member', ...args]),
    snapshots: (task, options) =>
      runTask(snapshotProgram, [task, JSON.stringify(options)], settingsOf(current), node.folder),
  };
  serve(node);
  beforeEach(() => {
    node.folder = mkdtempSync(join(tmpdir(), 'rolecall-elasticsearch-'));
    node.put = [];
    node.answers = {
      'GET /_cluster/health': '{"status":"green"}',
      'GET /_cluster/settings': '{}',
      'PUT /_cluster/settings': '{"acknowledged":true}',
    };
    for (const part of ['data', 'indices']) mkdirSync(join(node.folder, part));
    writeFileSync(join(node.folder, 'client.curl'), 'silent\nshow-error\n');
    node.set();
  });
  afterEach(() => rmSync(node.folder, { recursive: true, force: true }));
  return node;
}
