import { diagnostic } from '@rolecall/protocol/diagnostic';
import { ResourceError } from '../contract/error.ts';
import type { Host } from '../contract/host.ts';
import type { Observed, Provider, Write } from '../contract/provider.ts';
import { runChecked } from '../host/checked.ts';
import { requireRhel } from '../host/family.ts';
import { dnfModulePath } from '../host/locations.ts';
import { filePriors } from '../host/path-prior.ts';
import { readEach } from '../host/read-each.ts';
import { textOf } from '../host/regular-file.ts';
import { dropFile } from '../host/system-file.ts';
import { installedRpms } from '../package-manager/dnf/inventory.ts';
import type { DnfModuleParams } from './resource.ts';

export type DnfModuleState = Pick<DnfModuleParams, 'stream'>;

const TIMEOUT_MS = 600_000;

async function read(host: Host, params: DnfModuleParams): Promise<Observed<DnfModuleState>> {
  await requireRhel(host, 'dnfModule');
  const text = (await textOf(host, dnfModulePath(params))) ?? '';
  if (/^state *= *disabled/m.test(text)) return { is: 'present', state: { stream: false } };
  const stream = /^state *= *enabled/m.test(text) ? /^stream *= *(\S+)/m.exec(text)?.[1] : undefined;
  return stream === undefined ? { is: 'absent' } : { is: 'present', state: { stream } };
}

function rejectSwitch({ params: { name, stream }, found }: Write<DnfModuleParams, DnfModuleState>): void {
  if (stream === false || found.is !== 'present' || found.state.stream === false) return;
  throw new ResourceError('module_stream', `the module ${name} already has the stream ${found.state.stream} enabled.`, {
    hint: `Migrate any data, then run "dnf module switch-to ${name}:${stream}" on the host.`,
  });
}

/** Enables module streams, and disables modules. */
export const dnfModuleProvider: Provider<DnfModuleParams, DnfModuleState> = {
  simulates: true,
  holdsData: true,
  want: ({ stream }) => ({ stream }),
  read: (host, resources) => readEach(resources, (params) => read(host, params)),
  foresee: async (_host, change) => rejectSwitch(change),
  async write(host, changes) {
    for (const change of changes) {
      rejectSwitch(change);
      const { name, stream } = change.params;
      const argv = [
        'dnf',
        '--assumeyes',
        'module',
        ...(stream === false ? ['disable', name] : ['enable', `${name}:${stream}`]),
      ];
      const hint = `Run "dnf module list ${name}" on the host to see its streams.`;
      await runChecked(host, `changing the module ${name} failed`, { argv, timeoutMs: TIMEOUT_MS }, hint);
    }
  },
  affects: async (host, { params }) =>
    (await installedRpms(host, [params.name])).map(({ name, version }) =>
      diagnostic(
        'major_upgrade_possible',
        `${name} ${version} is installed, and its next upgrade may be to another major version`,
      ),
    ),
  async remove(host, params) {
    await dropFile(host, dnfModulePath(params));
  },
  ...filePriors<DnfModuleParams>((params) => [dnfModulePath(params)]),
};
