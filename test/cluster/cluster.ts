import { cpSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { Agents } from '../../bench/fleet/agents.ts';
import { Controller } from '../../bench/fleet/controller.ts';
import { enrolMissing } from '../../bench/fleet/open-fleet.ts';
import { Relay } from '../../bench/fleet/relays.ts';
import { DatabaseProxy } from '../../packages/controller/src/store/testing/database-proxy.ts';
import { TestPostgres } from '../../packages/controller/src/store/testing/postgres.ts';
import { freePort } from '../fleet/harness/controller-process.ts';
import { until } from '../fleet/harness/fleet.ts';

/** Inside the repository, so that a site's imports resolve. */
const ROOT = join(import.meta.dirname, '../../.cache');
const CONNECT_TIMEOUT_S = 600;

export interface Member {
  readonly controller: Controller;
  readonly network: DatabaseProxy;
}

/** Three controller processes on PostgreSQL, with simulated hosts. A tenth of them is behind a relay. */
export interface TestCluster extends AsyncDisposable {
  readonly folder: string;
  readonly hosts: number;
  readonly postgres: TestPostgres;
  /** The database's URL for the test itself. */
  readonly direct: DatabaseProxy;
  readonly members: readonly Member[];
  readonly relay: Relay;
  readonly agents: Agents;
  /** Waits until a controller other than `except` leads. */
  leader(except?: Member): Promise<Member>;
}

export async function startCluster(hosts: number): Promise<TestCluster> {
  await using opened = new AsyncDisposableStack();
  mkdirSync(ROOT, { recursive: true });
  const folder = mkdtempSync(join(ROOT, 'cluster-'));
  if (!process.env.KEEP_LOGS) opened.defer(() => rmSync(folder, { recursive: true, force: true }));
  const postgres = opened.adopt(await TestPostgres.open(), (server) => server.close());
  const url = await postgres.createDatabase();
  const members: Member[] = [];
  for (const name of ['a', 'b', 'c']) {
    const network = opened.use(await DatabaseProxy.open(url));
    const controller = new Controller(join(folder, name), await freePort(), { database: network.url });
    opened.defer(() => controller.end('SIGKILL'));
    if (name !== 'a') cpSync(join(folder, 'a/data/secrets.key'), join(folder, name, 'data/secrets.key'));
    await controller.start();
    members.push({ controller, network });
  }
  const leader = async (except?: Member): Promise<Member> => {
    const probe = (member: Member): Promise<Member> =>
      member.controller.call('cluster.status', {}, 2_000).then(() => member);
    let found: Member | undefined;
    await until('a controller leads', async () => {
      found = await Promise.any(members.filter((member) => member !== except).map(probe));
      return true;
    });
    return found as Member;
  };
  const { controller } = await leader();
  const call: Controller['call'] = async (verb, input) => (await leader()).controller.call(verb, input);
  const relay = opened.adopt(new Relay({ call, port: (await freePort()) - 1 }, folder, 1), (started) => started.kill());
  await relay.start();
  await enrolMissing(controller, [relay], folder, hosts / 10, () => {});
  const identities = await enrolMissing(controller, [], folder, hosts, () => {});
  const agents = new Agents({
    folder,
    port: controller.port,
    ca: join(folder, 'a/data/ca/ca.crt'),
    identities,
    count: hosts,
  });
  opened.defer(() => agents.end());
  await agents.linked(CONNECT_TIMEOUT_S);
  const direct = opened.use(await DatabaseProxy.open(url));
  const running = opened.move();
  return {
    folder,
    hosts,
    postgres,
    direct,
    members,
    relay,
    agents,
    leader,
    [Symbol.asyncDispose]: () => running.disposeAsync(),
  };
}
