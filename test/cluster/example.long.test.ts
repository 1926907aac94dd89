import { hash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { generateX25519Identity } from 'age-encryption';
import { buildDeb } from '../../publish/deb.ts';
import { buildProgram } from '../../publish/program.ts';
import { out, startFleet, until } from '../fleet/harness/fleet.ts';

const ROOT = join(import.meta.dirname, '../..');
const CONTROLLERS = ['ctl-1', 'ctl-2', 'ctl-3'];

test("examples/controllers sets up a cluster that survives the loss of its leader's machine", async () => {
  await buildProgram({ onlyOwn: true });
  const deb = join(ROOT, await buildDeb(0));
  await using fleet = await startFleet({
    hosts: ['db-1', ...CONTROLLERS],
    cachedPackages: ['postgresql', 'libatomic1'],
  });
  await fleet.cli(['artifacts', 'add', deb]);
  await fleet.cli(['secrets', 'set', 'controllers/key'], { input: `# a comment\n${await generateX25519Identity()}\n` });
  const site = [join(ROOT, 'examples/controllers/site.ts'), '--set', `sha256=${hash('sha256', readFileSync(deb))}`];
  const applied = await fleet.cli(['apply', ...site, '--yes'], { timeoutMs: 900_000 });
  expect(applied.exitCode === 0 ? '' : applied.stdout + applied.stderr).toBe('');
  const planned = await fleet.cli(['plan', ...site, '--detailed-exitcode']);
  expect(planned.exitCode === 0 ? '' : planned.stdout + planned.stderr).toBe('');

  const states = async (host: string): Promise<string[]> =>
    JSON.parse(await out(fleet.host(host), 'controller', 'cluster', '--json')).controllers.map(
      ({ state }: { state: string }) => state,
    );
  const before = await states('ctl-1');
  expect(before.toSorted()).toEqual(['leader', 'standby', 'standby']);
  await fleet.lab.addHosts(['web-1']);
  await out(fleet.host('web-1'), 'sh', '-c', await out(fleet.host('ctl-1'), 'controller', 'enroll', '--host', 'web-1'));
  await fleet.host(`ctl-${before.indexOf('leader') + 1}`).kill();
  const survivor = `ctl-${before.indexOf('standby') + 1}`;
  await until('a standby leads', async () => String((await states(survivor)).sort()) === 'leader,standby,unreachable');
  await out(fleet.host(survivor), 'controller', 'run', 'web-1', '--', 'touch', '/root/reached');
  expect(await out(fleet.host('web-1'), 'ls', '/root')).toContain('reached');
}, 2_400_000);
