import { execFile } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { EvaluatorCall, Measured, PreflightFinding, SiteDocument } from '@rolecall/protocol';
import type { Site } from '@rolecall/roles';
import { evaluate } from '@rolecall/roles/testing';
import { LiveController } from '../../testing/live-controller.ts';
import type { Evaluator } from '../evaluator/evaluator.ts';
import { preflight } from './preflight.ts';
import { subjectFrom } from './subject-from.ts';
import { healthyMeasurements } from './testing/healthy-measurements.ts';
import { plantedFaults } from './testing/planted-faults.ts';

const WIRE = join(import.meta.dirname, '../../../../../examples/wire');
const UNMEASURED: Measured = {
  schema: 'rolecall/measured/1',
  at: 0,
  hosts: {},
  reached: [],
  secrets: {},
  certificates: {},
  applied: { mode: null, instances: [] },
};

interface Example {
  readonly site: SiteDocument;
  readonly evaluator: Evaluator;
  readonly figures: Measured;
}

async function exampleOf(name: string): Promise<Example> {
  const call = evaluate(((await import(join(WIRE, name))) as { readonly default: Site }).default);
  const evaluator = { ask: async (asked: EvaluatorCall) => call(asked) } as unknown as Evaluator;
  const site = await evaluator.ask({ call: 'site' });
  return { site, evaluator, figures: healthyMeasurements(await subjectFrom(evaluator, site, UNMEASURED)) };
}

let production: Example;
beforeAll(async () => {
  production = await exampleOf('production.ts');
});

/** Returns the preflight findings after `change` has modified the site or the measurements. */
async function findingsAfter(
  change: (figures: Measured, site: SiteDocument) => void,
): Promise<readonly PreflightFinding[]> {
  const [figures, site] = [structuredClone(production.figures), structuredClone(production.site)];
  change(figures, site);
  return await preflight(await subjectFrom(production.evaluator, site, figures));
}

const named = ({ code, host, what }: Pick<PreflightFinding, 'code' | 'what'> & { readonly host: string | null }) =>
  `${code} | ${host} | ${what}`;

describe('the Wire example', () => {
  test.each([
    ['production.ts', 17],
    ['production-16.ts', 16],
    ['demo.ts', 1],
  ])('%s has %i machines and passes preflight', async (name, count) => {
    const { site, evaluator, figures } = await exampleOf(name);
    expect(Object.keys(site.hosts)).toHaveLength(count);
    expect(await preflight(await subjectFrom(evaluator, site, figures))).toEqual([]);
  });

  test.each(['production.ts', 'demo.ts'])('%s accepts Ubuntu 26.04', async (name) => {
    const { site, evaluator, figures } = await exampleOf(name);
    for (const { facts } of Object.values(figures.hosts))
      Object.assign(facts?.os ?? {}, { id: 'ubuntu', version: '26.04', codename: 'resolute' });
    expect(await preflight(await subjectFrom(evaluator, site, figures))).toEqual([]);
  });

  test('defines at least thirty injectable faults', () => {
    expect(new Set(plantedFaults.map(named)).size).toBeGreaterThanOrEqual(30);
  });

  test.each(plantedFaults.map((planted) => [planted.fault, planted] as const))(
    'reports exactly one finding for %s',
    async (_, planted) => {
      const findings = await findingsAfter(planted.plant);
      expect(findings.map(named)).toEqual([named(planted)]);
      for (const { measured, wanted, todo } of findings) {
        expect([measured, wanted, todo].filter((text) => text.trim() === '')).toEqual([]);
      }
    },
  );

  test('only warns about a rotational virtual disk, because they all report that', async () => {
    const findings = await findingsAfter((figures) => {
      const facts = figures.hosts['kubernetes-2' as never] as { facts: Record<string, unknown> };
      facts.facts.virtualisation = { kind: 'kvm', container: false };
      for (const disk of facts.facts.disks as { rotational: boolean }[]) disk.rotational = true;
    });
    expect(findings.map(({ code, severity, host }) => [code, severity, host])).toEqual([
      ['disk_rotates', 'warning', 'kubernetes-2'],
    ]);
  });

  test('does not blame offline hosts for a connection that was tried without a result', async () => {
    const findings = await findingsAfter((figures) => {
      figures.reached = figures.reached.map((way) => ({ ...way, is: 'unknown', why: 'nothing is listening' }));
    });
    expect(findings.map(({ todo }) => todo)).toEqual(['check that no firewall blocks these connections']);
  });

  test('reports missing measurements as warnings', async () => {
    const findings = await findingsAfter((figures) => {
      figures.reached = [];
      for (const host of Object.values(figures.hosts)) {
        delete host.taken;
        delete host.clock;
        delete host.names;
      }
    });
    expect(new Set(findings.map(({ code, severity }) => `${code} ${severity}`))).toEqual(
      new Set(['not_measured warning']),
    );
    expect(findings.map(({ what }) => what)).toEqual(
      expect.arrayContaining(['clock', 'ports in use', 'connectivity between hosts']),
    );
  });

  test('reports machines that do not exist yet and still checks their placement', async () => {
    const findings = await findingsAfter((figures, site) => {
      figures.hosts = {};
      site.hosts['cassandra-2' as never] = {
        ...site.hosts['cassandra-2' as never],
        labels: { tier: 'cassandra', server: 'server-1' },
      } as never;
    });
    expect(findings.filter(({ code }) => code === 'not_enrolled')).toHaveLength(17);
    expect(findings.filter(({ severity }) => severity === 'error').map(({ code }) => code)).toContain('not_apart');
  });
});

describe('invalid sites', () => {
  const host = (site: SiteDocument, name: string) => site.hosts[name as never] as SiteDocument['hosts'][never];
  const dropHost = (site: SiteDocument, name: string) => {
    for (const { select } of site.uses)
      if (select.by === 'name') select.hosts = select.hosts.filter((other) => other !== name);
  };

  test.each<[string, string, (figures: Measured, site: SiteDocument) => void]>([
    [
      'production on 10.x',
      'in_reserved_range',
      (_, site) => {
        (host(site, 'minio-1') as { address?: string }).address = '10.1.2.3';
      },
    ],
    [
      'two replicas on one server',
      'not_apart',
      (_, site) => {
        host(site, 'minio-2').labels.server = 'server-1';
      },
    ],
    ['a replica on an unknown server', 'no_server', (_, site) => void delete host(site, 'minio-2').labels.server],
    [
      'a nonexistent server',
      'no_server',
      (_, site) => {
        host(site, 'admin').labels.server = 'server-9';
      },
    ],
    [
      'the mode switched',
      'mode_switched',
      (figures) => {
        figures.applied.mode = 'demo';
      },
    ],
    [
      'a missing mode',
      'mode_switched',
      (figures, site) => {
        figures.applied.mode = 'production';
        delete site.wants?.mode;
      },
    ],
    [
      'databases in memory in production',
      'mode_not_for_role',
      (_, site) => {
        for (const role of site.roles) if (role.name === 'minio') role.needs.mode = 'demo';
      },
    ],
    ['an even number of members', 'cluster_size', (_, site) => dropHost(site, 'kubernetes-3')],
    ['fewer hosts than the sizing table requires', 'too_few', (_, site) => dropHost(site, 'minio-3')],
    [
      'overlapping pod and service ranges',
      'ranges_overlap',
      (_, site) => {
        if (site.wants !== undefined) site.wants.network.reserved.pods = '10.233.0.0/16';
      },
    ],
    [
      'two uses that need the same port',
      'port_taken',
      (_, site) => {
        for (const role of site.roles)
          if (role.name === 'etcd')
            for (const listener of role.needs.listens ?? [])
              if (listener.name === 'client') Object.assign(listener, { port: 10_250, param: undefined });
      },
    ],
    [
      'a heap larger than half of the memory',
      'parameter_too_large',
      (_, site) => {
        for (const use of site.uses) if (use.use === 'cassandra') use.params = { ...use.params, heap: '3GB' };
      },
    ],
    [
      'a package older than its role needs',
      'package_old',
      (figures, site) => {
        for (const role of site.roles) if (role.name === 'nginx') role.needs.packages = { nginx: '1.22' };
        for (const measured of Object.values(figures.hosts)) measured.packages = { nginx: '1.18.0-6ubuntu14' };
      },
    ],
  ])('rejects %s', async (_, code, change) => {
    const findings = await findingsAfter(change);
    expect(findings.filter(({ severity }) => severity === 'error').map((finding) => finding.code)).toContain(code);
  });
});

test('requires one extra CPU per hundred conference users', async () => {
  const findings = await findingsAfter((_, site) => {
    for (const use of site.uses) if (use.use === 'sft') use.params = { ...use.params, users: 201 };
  });
  expect(
    findings.filter(({ code }) => code === 'cpus_short').map(({ host, measured, wanted }) => [host, measured, wanted]),
  ).toEqual(['kubernetes-1', 'kubernetes-2', 'kubernetes-3'].map((host) => [host, '7', '9 for kubernetes 6, sft 3']));
});

test.each([
  ['docker', `docker-${'0'.repeat(64)}.scope`],
  ['containerd', `cri-containerd-${'0'.repeat(64)}.scope`],
  ['a container without a unit', null],
])("attributes a port held by %s to the role if the role's unit is running", async (_, unit) => {
  const relay = (running: readonly string[]) =>
    findingsAfter((figures) => {
      const host = figures.hosts['restund-2' as never] as { taken: object[]; facts: Record<string, unknown> };
      host.taken = [{ transport: 'udp', port: 3478, unit }];
      host.facts.services = { running, failed: [] };
    });
  expect(await relay(['docker.service', 'restund.service'])).toEqual([]);
  expect((await relay(['docker.service'])).map(({ code }) => code)).toEqual(['port_taken']);
});

describe('controller preflight', () => {
  let live: LiveController;
  beforeAll(async () => {
    live = await LiveController.open();
  });
  afterAll(() => live.close());

  const run = (...argv: readonly string[]) =>
    new Promise<{ readonly code: number; readonly stdout: string; readonly stderr: string }>((resolve) => {
      const bin = join(import.meta.dirname, '../../../bin/controller.js');
      const args = [bin, '--data', live.data, 'preflight', join(WIRE, 'production.ts'), ...argv];
      const env = { PATH: process.env.PATH, XDG_CACHE_HOME: join(live.folder, 'cache') };
      execFile(process.execPath, args, { env }, (error, stdout, stderr) =>
        resolve({ code: Number(error?.code ?? 0), stdout, stderr }),
      );
    });
  const written = (figures: Measured): string => {
    const file = join(live.folder, 'figures.json');
    writeFileSync(file, JSON.stringify(figures));
    return file;
  };

  test('passes a healthy fleet and prints the host count', async () => {
    expect(await run('--facts', written(production.figures))).toEqual({
      code: 0,
      stdout: 'wire: 17 hosts; no problems found\n',
      stderr: '',
    });
  });

  test('reports every fault when all are injected together', async () => {
    const figures = structuredClone(production.figures);
    for (const { plant } of plantedFaults) plant(figures);
    const { code, stdout, stderr } = await run('--facts', written(figures), '--json');
    expect([code, stderr]).toEqual([1, '']);
    const { findings } = JSON.parse(stdout) as { readonly findings: readonly PreflightFinding[] };
    const found = new Set(findings.map(named));
    expect(plantedFaults.map(named).filter((expected) => !found.has(expected))).toEqual([]);
    const table = await run('--facts', written(figures));
    expect(table.stdout).toContain('WHAT TO DO');
    expect(table.stdout).toMatch(/error +reach .*kubernetes-1 → cassandra-3 9042\/tcp/);
  });

  test('rejects a malformed measurements file with a short error', async () => {
    const file = join(live.folder, 'other.json');
    writeFileSync(file, '{"schema":"rolecall/measured/1"}');
    const { code, stderr } = await run('--facts', file);
    expect(code).toBe(1);
    expect(stderr).toContain('measured.at');
  });
});
