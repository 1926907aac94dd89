import { gzipSync } from 'node:zlib';
import type { Catalog } from '@rolecall/protocol';
import { matchesGlob } from '@rolecall/protocol/glob';
import { sealBytes } from '@rolecall/protocol/sealed-box';
import { fetchAppliedCatalogs, fetchBlob, identityOf } from '../connection/client.ts';
import { ControllerAddresses } from '../connection/link/addresses.ts';
import { findAccounts, findKeys } from '../discover/accounts.ts';
import { FileScanner } from '../discover/files.ts';
import { findPackages } from '../discover/packages.ts';
import { findContainers, findListeners, findMounts, findSysctls } from '../discover/runtime.ts';
import { ROOT, Scan } from '../discover/scan.ts';
import { findDisabledUnits } from '../discover/units.ts';
import { readUsers } from '../facts/users.ts';
import { readSettings, settingsFiles } from '../settings.ts';

/**
 * `agent discover KEY TIMEOUT_MS [resources]`: prints what no package or site accounts for. The output is sealed to the
 * caller's key, because it can contain secrets and the controller stores the output of commands.
 */
export async function discover([publicKey = '', timeoutMs, mode]: readonly string[]): Promise<void> {
  const scan = new Scan(Number(timeoutMs));
  const settings = readSettings(process.env.ROLECALL_SETTINGS);
  const [address, identity] = [
    new ControllerAddresses(settings, () => {}),
    identityOf(settingsFiles(settings.settingsFolder)),
  ];
  for (const hash of await fetchAppliedCatalogs(address, identity)) {
    const catalog: Catalog = JSON.parse((await fetchBlob(address, identity, hash)).toString());
    scan.declared.push(...catalog.resources);
  }
  const users = await readUsers(ROOT);
  const steps = {
    packages: findPackages,
    accounts: findAccounts,
    keys: () => findKeys(scan, users),
    listeners: findListeners,
    containers: findContainers,
    mounts: findMounts,
    sysctls: findSysctls,
    files: () => new FileScanner(scan).run(),
    units: findDisabledUnits,
  };
  for (const [subject, step] of Object.entries(steps)) scan.attempt(subject, () => step(scan));
  const acceptances = scan.declared.filter(({ kind }) => kind === 'unmanaged');
  const findings = scan.findings.map((finding) => ({
    ...finding,
    resources: mode === 'resources' ? finding.resources : undefined,
    accepted: acceptances.find(({ key }) => matchesGlob(key, `${finding.kind} ${finding.name}`))?.params.reason,
  }));
  process.stdout.write(sealBytes(publicKey, gzipSync(JSON.stringify({ findings, gaps: [...new Set(scan.gaps)] }))));
}
