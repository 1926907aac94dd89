import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { findLostOneshots, readOneshots } from '../../facts/activity/oneshots.ts';
import type { Run } from '../../facts/activity/sampling.ts';
import { findLostServices, readServices } from '../../facts/activity/services.ts';
import { unannounced } from './unannounced.ts';

const directory = mkdtempSync(join(tmpdir(), 'rolecall-init-'));
const script = join(directory, 'slapd');
const REMOVAL = { resource: { kind: 'package', key: 'slapd', params: {} }, instead: { do: 'remove' } };

afterAll(() => rmSync(directory, { recursive: true }));

/** Stops a service that has an init script. `status` is that of its package afterwards, or undefined without dpkg. */
async function reported(state: string, status: string | undefined, { purges = false, written = [REMOVAL] } = {}) {
  writeFileSync(script, '');
  const run: Run = async (argv) => {
    if (argv[0] !== 'dpkg-query') {
      const units = argv.includes(`--state=${state}`) ? 'slapd.service' : '';
      const properties = `ActiveState=inactive\nResult=success\nUnitFileState=generated\nSourcePath=${script}`;
      return { text: argv.includes('list-units') ? units : properties, isCut: false };
    }
    if (status === undefined) throw new Error('dpkg-query was not found');
    return { text: `\n@config-files\n ${script}-tools 0a\n@${status}\n ${script} 0b`, isCut: false };
  };
  const [services, oneshots] = [await readServices(run), await readOneshots(run)];
  if (purges) rmSync(script);
  const lost = [...(await findLostServices(run, { services } as never)), ...(await findLostOneshots(run, oneshots))];
  const losses = { services: lost, ports: [], containers: [], unchecked: [] };
  return unannounced({ services } as never, losses, { written, mayStop: [] } as never).map(({ name }) => name);
}

describe.each(['running', 'exited'])('the stop of a service with an init script that was %s', (state) => {
  test('is expected if its package was removed, even though the script stays', async () => {
    expect(await reported(state, 'config-files')).toEqual([]);
  });

  test('is expected if the script was deleted with its package', async () => {
    expect(await reported(state, undefined, { purges: true })).toEqual([]);
  });

  test('is reported if its package is still installed, or the plan removes nothing', async () => {
    expect(await reported(state, 'installed')).toEqual(['slapd.service']);
    expect(await reported(state, undefined)).toEqual(['slapd.service']);
    expect(await reported(state, 'config-files', { written: [] })).toEqual(['slapd.service']);
  });
});
