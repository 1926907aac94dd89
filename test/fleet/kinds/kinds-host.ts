import { fileURLToPath } from 'node:url';
import { buildAgent } from '@rolecall/agent/build';
import { runtimeFolder } from '@rolecall/agent/layout';
import {
  type CatalogResource,
  type Change,
  type Difference,
  type InstanceId,
  type JsonObject,
  type KindName,
  makeSealingKeys,
  type SecretName,
  seal,
  secretMarker,
} from '@rolecall/protocol';
import { type InputOf, type Kinds, type KnownKind, kinds } from '@rolecall/resources';
import type { ZodObject } from 'zod';
import { type Lab, type LabHost, startLab } from '../../lab/lab.ts';
import { TRANSIENT_UNITS } from '../harness/transient-units.ts';
import type { Counts } from './attacked.ts';
import type { ApplyReply, PlanReply, Question } from './kinds.entry.ts';
import type { Removed } from './remove-and-restore.ts';

const path = (relative: string): string => fileURLToPath(new URL(relative, import.meta.url));

/** Builds a resource as it appears in a catalog: validated, with all defaults filled in. */
export function resource<K extends KnownKind>(kind: K, given: InputOf<Kinds[K]>): CatalogResource {
  const { params, key }: { params: ZodObject; key: unknown } = kinds[kind];
  const full = params.parse(given) as JsonObject;
  return { kind: kind as string as KindName, key: (key as KeyOf)(full), params: full, source: SOURCE };
}

type KeyOf = (params: JsonObject) => string;
const SOURCE = { file: 'site.ts', line: 1, column: 1 };
const SECRET = { name: 'kinds/password' as SecretName, version: 1 };

/** The placeholder for the secret in a resource. */
export const MARKER = secretMarker(SECRET.name);
/** The secret's value, which must never appear in a reply. */
export const CANARY = 'c4nary-of-kinds-5d1f7c';

const idOf = ({ kind, key }: CatalogResource | Change): string => `${kind}:${key}`;

/** Formats changes with one line per property, such as `file:/etc/motd mode: "0600" → "0644"`. */
export const formatChanges = (changes: readonly Change[]): readonly string[] =>
  changes.flatMap((change) =>
    change.differences.map((difference) => `${idOf(change)} ${difference.property}: ${valuesOf(difference)}`),
  );

const valuesOf = (difference: Difference): string =>
  difference.how === 'value' ? `${JSON.stringify(difference.from)} → ${JSON.stringify(difference.to)}` : difference.how;

/** The timeout of a test that calls `repeat`. */
export const REPEAT_MS = 1_800_000;

/** One round can reload systemd several times. This ends before the test does, so that the error names the command. */
const timeoutFor = (rounds: number): number => Math.min(120_000 + rounds * 10_000, REPEAT_MS - 60_000);

/** The minimum number of rounds and attacker turns, and how to run programs. */
type AttackOptions = Required<Pick<Question, 'rounds' | 'turns' | 'programs'>>;

/**
 * Prints the state that a no-op must not change: every file except logs and the agent's own, and each service's
 * invocation ID.
 */
const PRINT_STATE = `cd /; find / -xdev \\( -path /var/lib/rolecall -o -path /var/log -o -path /root -o -path /var/lib/systemd -o -path /var/tmp \\) -prune \
  -o -printf '%p %y %m %U %G %s %T@ %C@ %l\\n' | sort
systemctl list-units --type=service --state=active --plain --no-legend | cut -d' ' -f1 | grep -vE '^(${TRANSIENT_UNITS})' | sort | xargs systemctl show -p Id,InvocationID`;

/** A host that runs the agent's engine, host layer and providers, in a new process for each request. */
export class KindsHost {
  readonly lab: Lab;
  readonly host: LabHost;
  /** Path of the agent's Node runtime. */
  readonly node: string;
  readonly #keys = makeSealingKeys();
  #questions = 0;

  private constructor(lab: Lab, host: LabHost, node: string) {
    this.lab = lab;
    this.host = host;
    this.node = node;
  }

  static async boot(name: string, cachedPackages: readonly string[]): Promise<KindsHost> {
    const { bundle, runtime } = await buildAgent({
      cache: path('../../../.cache/agent'),
      entry: path('./kinds.entry.ts'),
    });
    const lab = await startLab({ hosts: [name], cachedPackages });
    const host = lab.host(name);
    await host.copyTo(runtime.path, '/root/runtime.deb');
    await host.copyTo(bundle.path, '/opt/rolecall/kinds.cjs');
    await host.exec(['dpkg-deb', '-x', '/root/runtime.deb', '/']);
    // At midnight, these would write files while a test checks that nothing changes.
    await host.exec(['systemctl', 'mask', '--now', 'dpkg-db-backup.timer', 'logrotate.timer']);
    const kindsHost = new KindsHost(lab, host, `${runtimeFolder(runtime.id)}/node`);
    // The first run creates the agent's own files.
    await kindsHost.plan();
    return kindsHost;
  }

  async plan(...resources: readonly CatalogResource[]): Promise<PlanReply> {
    return JSON.parse(await this.#request('plan', resources));
  }

  async apply(...resources: readonly CatalogResource[]): Promise<ApplyReply> {
    return JSON.parse(await this.#request('apply', resources));
  }

  /** Removes resources and returns what remains of each, by `KIND:KEY`. */
  async remove(...resources: readonly CatalogResource[]): Promise<Removed> {
    return JSON.parse(await this.#request('remove', resources));
  }

  /** Repeatedly applies and removes a resource while an attacker runs. Returns the count of each outcome. */
  async repeat(resource: CatalogResource, repetition: AttackOptions): Promise<Counts> {
    return JSON.parse(await this.#request('repeat', [resource], repetition));
  }

  /** Applies resources and then restores their previous state. Returns those that were not restored exactly. */
  async back(...resources: readonly CatalogResource[]): Promise<readonly string[]> {
    return JSON.parse(await this.#request('back', resources));
  }

  /**
   * Asserts the contract of every kind: a plan lists all resources and writes nothing, an apply creates them, and a
   * second apply changes nothing. Then runs the script `tamper` and asserts that an apply repairs exactly what the plan
   * shows.
   *
   * Returns the differences in that plan.
   */
  async settles(resources: readonly CatalogResource[], tamper: string): Promise<readonly string[]> {
    const unchanged = await this.watch();
    expect((await this.plan(...resources)).changes.map(idOf)).toEqual(resources.map(idOf));
    expect(await unchanged()).toBe('');
    const applied = await this.apply(...resources);
    expect(applied).toMatchObject({ outcome: 'changed', counts: { changed: resources.length } });
    await this.isSettled(resources);
    await this.sh(tamper);
    const { changes } = await this.plan(...resources);
    const repaired = await this.apply(...resources);
    expect(repaired.settled.map(({ change }) => change)).toEqual(changes);
    await this.isSettled(resources);
    return formatChanges(changes);
  }

  /** Asserts that an apply has nothing to do and changes nothing. */
  async isSettled(resources: readonly CatalogResource[]): Promise<void> {
    const unchanged = await this.watch();
    const again = await this.apply(...resources);
    expect({ ...again, unchanged: await unchanged() }).toMatchObject({ outcome: 'ok', settled: [], unchanged: '' });
  }

  /** Snapshots the host, and returns a function that diffs the current state against the snapshot. */
  async watch(): Promise<() => Promise<string>> {
    await this.host.exec(['sh', '-c', `{ ${PRINT_STATE}; } >/root/look-before`]);
    return () => this.sh(`{ ${PRINT_STATE}; } >/root/look-after; diff /root/look-before /root/look-after`);
  }

  async sh(script: string): Promise<string> {
    const { stdout } = await this.host.exec(['sh', '-c', script]);
    return stdout.trim();
  }

  /** Waits until a shell condition is true. */
  async until(test: string): Promise<void> {
    const script = `for i in $(seq 100); do if ${test}; then exit 0; fi; sleep 0.1; done; exit 1`;
    const { exitCode } = await this.host.exec(['sh', '-c', script]);
    if (exitCode !== 0) throw new Error(`Never came true on ${this.host.name}: ${test}`);
  }

  async #request(
    action: Question['do'],
    resources: readonly CatalogResource[],
    repetition: AttackOptions = { rounds: 1, turns: 1, programs: 'in units' },
  ): Promise<string> {
    const instance = `kinds@${this.host.name}` as InstanceId;
    const question: Question = {
      do: action,
      ...repetition,
      work: `r-2026/${instance}/converge/${++this.#questions}`,
      catalog: {
        schema: 'rolecall/catalog/1',
        instance,
        formerly: [],
        undo: null,
        resources: [...resources],
        secrets: [SECRET],
      },
      sealed: [{ ...SECRET, box: seal(this.#keys.publicKey, CANARY) }],
      sealingKey: this.#keys.privateKey,
    };
    // Share one compile cache between all requests, and use the agent's heap limit.
    const compiled = 'NODE_COMPILE_CACHE=/var/tmp/compiled';
    const argv = ['env', compiled, this.node, '--max-old-space-size=72', '/opt/rolecall/kinds.cjs'];
    const done = await this.host.exec(argv, {
      input: JSON.stringify(question),
      timeoutMs: action === 'repeat' ? timeoutFor(repetition.rounds) : 120_000,
    });
    if (done.exitCode !== 0) throw new Error(`The agent's part ended with ${done.exitCode}:\n${done.stderr}`);
    expect(done.stdout + done.stderr).not.toContain(CANARY);
    return done.stdout;
  }
}
