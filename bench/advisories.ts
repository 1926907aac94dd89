import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { Controller } from './fleet/controller.ts';
import { optionsOf } from './options.ts';

const USAGE = `usage: node bench/advisories.ts [--records 50000] [--port 17443]

Imports a generated feed in Canonical's format twice. Needs tar, xz and GNU time.`;
const PROGRAM = join(import.meta.dirname, '../packages/controller/bin/controller.js');
const ECOSYSTEMS = ['Ubuntu:Pro:20.04:LTS', 'Ubuntu:22.04:LTS', 'Ubuntu:24.04:LTS'];

const options = optionsOf(USAGE, {
  records: { type: 'string', default: '50000' },
  port: { type: 'string', default: '17443' },
});
const folder = mkdtempSync(join(tmpdir(), 'rolecall-advisories-'));
const archive = join(folder, 'osv-all.tar.xz');

const times = <T>(length: number, make: (index: number) => T): T[] => Array.from({ length }, (_, index) => make(index));
const megabytes = (bytes: number): number => Math.round(bytes / 1e6);

/** Every tenth record is for the kernel, and names many source packages. */
function recordOf(index: number) {
  const names = index % 10 === 0 ? times(20, (series) => `linux-aws-6.${series}`) : [`package${index % 3_000}`];
  const fixed = `1.${index}-1ubuntu40`;
  const entryOf = (ecosystem: string, name: string) => ({
    package: { ecosystem, name },
    ranges: [{ type: 'ECOSYSTEM', events: [{ introduced: '0' }, { fixed }] }],
    versions: times(40, (revision) => `1.${index}-1ubuntu${revision}`),
    ecosystem_specific: { binaries: times(10, (part) => ({ binary_name: `${name}-${part}`, binary_version: fixed })) },
  });
  return {
    id: `UBUNTU-CVE-2026-${10_000 + index}`,
    modified: new Date(),
    severity: [{ type: 'Ubuntu', score: 'medium' }],
    affected: ECOSYSTEMS.flatMap((ecosystem) => names.map((name) => entryOf(ecosystem, name))),
  };
}

function writeFeed(): void {
  mkdirSync(join(folder, 'osv'));
  let bytes = 0;
  for (let index = 0; index < Number(options.records); index++) {
    const text = JSON.stringify(recordOf(index));
    writeFileSync(join(folder, 'osv', `${index}.json`), text);
    bytes += text.length;
  }
  execFileSync('tar', ['--remove-files', '-I', 'xz -0', '-cf', archive, 'osv'], { cwd: folder });
  console.log(`${options.records} records, ${megabytes(bytes)} MB of JSON`);
}

function measureImport(title: string, controller: Controller): void {
  const report = join(folder, 'time');
  const command = [process.execPath, PROGRAM, '--data', join(folder, 'data'), 'vulnerabilities', 'import', archive];
  execFileSync('time', ['-o', report, '-f', '%e %M', ...command], { stdio: 'inherit', timeout: 1_800_000 });
  const [seconds, kibibytes] = readFileSync(report, 'utf8').split(' ');
  const [cli, server] = [Number(kibibytes) * 1024, controller.peakMemory].map(megabytes);
  console.log(`${title}: ${seconds} s; peak memory: CLI ${cli} MB, controller ${server} MB`);
}

/** Returns the number of advisory rows that `work` inserts, updates or deletes. */
function countWrites(work: () => void): number {
  const store = new DatabaseSync(join(folder, 'data/store.db'), { timeout: 30_000 });
  try {
    store.exec('CREATE TABLE writes AS SELECT 0 AS total');
    for (const table of ['advisory', 'advisory_name', 'advisory_package', 'advisory_feed'])
      for (const event of ['INSERT', 'UPDATE', 'DELETE'])
        store.exec(
          `CREATE TRIGGER ${table}_${event} AFTER ${event} ON ${table} BEGIN UPDATE writes SET total = total + 1; END`,
        );
    work();
    return Number(store.prepare('SELECT total FROM writes').get()?.total);
  } finally {
    store.close();
  }
}

const controller = new Controller(folder, Number(options.port));
try {
  writeFeed();
  await controller.start();
  measureImport('First import', controller);
  console.log(`Rows written: ${countWrites(() => measureImport('Repeat import', controller))}`);
} finally {
  await controller.end('SIGTERM');
  rmSync(folder, { recursive: true });
}
