import { existsSync } from 'node:fs';
import { basename } from 'node:path';
import { unitOf } from '../apply/managed/resources.ts';
import { listIfAny } from '../facts/source.ts';
import { ROOT, type Scan } from './scan.ts';

const UNITS = '/etc/systemd/system';
/** Debian mirrors the links that packages created in this directory. */
const PACKAGE_LINKS = '/var/lib/systemd/deb-systemd-helper-enabled';

export const isDeclaredUnit = ({ declared }: Scan, name: string): boolean =>
  declared.some((resource) => unitOf(resource) === name);

function addUnit(scan: Scan, name: string, detail: 'enabled' | 'disabled' | 'masked'): void {
  if (isDeclaredUnit(scan, name) || scan.findings.some((finding) => finding.name === name)) return;
  const [state] = name.includes('@.') ? [] : scan.run('systemctl', 'show', '--value', '-pActiveState', '--', name);
  const running = state === 'active';
  // An enabled unit that is inactive may have finished its work, so it is not declared as stopped.
  const params =
    detail === 'masked'
      ? { masked: true }
      : { enabled: detail === 'enabled', ...((running || detail === 'disabled') && { running }) };
  scan.findings.push({ kind: 'unit', name, detail, resources: [{ call: 'service', key: name, params }] });
}

/** Reports a link that enables or masks a unit. Returns false for any other link. */
export function inspectUnitLink(scan: Scan, path: string, target: string): boolean {
  if (path.startsWith('/etc/systemd/user/'))
    return existsSync(path.replace('/etc/systemd/user', '/var/lib/systemd/deb-systemd-user-helper-enabled'));
  if (!path.startsWith(`${UNITS}/`)) return false;
  if (target === '/dev/null') addUnit(scan, basename(path), 'masked');
  else if (existsSync(path.replace(UNITS, PACKAGE_LINKS))) return true;
  else if (/\.(wants|requires)\//.test(path)) addUnit(scan, basename(path), 'enabled');
  else return false;
  return true;
}

/** Finds units that their package enabled, and someone disabled. */
export function findDisabledUnits(scan: Scan): void {
  for (const directory of listIfAny(ROOT, PACKAGE_LINKS).filter((name) => name.endsWith('.wants'))) {
    for (const name of listIfAny(ROOT, `${PACKAGE_LINKS}/${directory}`))
      if (existsSync(`/lib/systemd/system/${name}`) && !existsSync(`${UNITS}/${directory}/${name}`))
        addUnit(scan, name, 'disabled');
  }
}
