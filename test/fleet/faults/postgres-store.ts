import type { LabHost } from '../../lab/lab.ts';
import { until } from '../harness/fleet.ts';
import type { Cluster, Store } from './subject.ts';

const PSQL = [
  'timeout',
  '20',
  'setpriv',
  '--reuid=postgres',
  'env',
  '-C',
  '/',
  'HOME=/',
  '/usr/lib/postgresql/15/bin/psql',
  '-XAtq',
];

/** Runs a query on a host's own server. Fails on a replica. */
export async function queryPrimary(host: LabHost, query: string): Promise<string> {
  const { exitCode, stdout, stderr } = await host.exec([...PSQL, '-c', query, 'target_session_attrs=read-write'], {
    timeoutMs: 30_000,
  });
  // A commit whose wait for a replica was cancelled only warns.
  if (exitCode !== 0 || stderr.includes('WARNING'))
    throw new Error(`psql on ${host.name} exited with ${exitCode}: ${stderr}`);
  return stdout.trim();
}

/** Connects to whichever member is the primary. After a failed query, the next one goes to another member. */
export async function postgresStore(cluster: Cluster): Promise<Store> {
  let failures = 0;
  /** The table is read once after each write, because a process for every key would take minutes. */
  let rows: Promise<ReadonlyMap<string, string>> | undefined;

  async function query(text: string): Promise<string> {
    const { members } = cluster.shape;
    try {
      return await queryPrimary(cluster.fleet.host(members[failures % members.length] as string), text);
    } catch (error) {
      failures += 1;
      rows = undefined;
      throw error;
    }
  }

  async function write(text: string): Promise<void> {
    rows = undefined;
    await query(text);
  }

  async function readAll(): Promise<ReadonlyMap<string, string>> {
    const json = await query("select coalesce(json_object_agg(name, value), '{}') from pairs");
    return new Map(Object.entries<string>(JSON.parse(json)));
  }

  await until('the primary has the table', async () => {
    await write('create table if not exists pairs (name text primary key, value text)');
    return true;
  });
  return {
    put: (key, value) => write(`insert into pairs values ('${key}', '${value}')`),
    delete: (key) => write(`delete from pairs where name = '${key}'`),
    async get(key) {
      rows ??= readAll();
      return (await rows).get(key);
    },
  };
}
