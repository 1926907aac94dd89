import { existsSync } from 'node:fs';
import { readContainers } from '../facts/containers.ts';
import { mountTable } from '../facts/mount-table.ts';
import { readPorts } from '../facts/ports.ts';
import { listIfAny } from '../facts/source.ts';
import { ROOT, type Scan, textAt } from './scan.ts';
import { isDeclaredUnit } from './units.ts';

export function findListeners(scan: Scan): void {
  for (const { transport, address, port, unit } of scan.known('listeners', readPorts(ROOT))) {
    const owner = unit ?? 'unknown process';
    const isStandard =
      /^(systemd-|rolecall-agent)/.test(owner) ||
      (port === 22 && /^(ssh|init)/.test(owner)) ||
      (transport === 'udp' && [68, 546].includes(port));
    if (!isStandard && !isDeclaredUnit(scan, owner))
      scan.findings.push({ kind: 'listener', name: `${transport}/${port}`, detail: `${address}, ${owner}` });
  }
}

export function findContainers(scan: Scan): void {
  for (const { name, engine, image } of scan.known('containers', readContainers(ROOT))) {
    const isComposed = scan.declared.some(
      ({ kind, key }) => kind === 'compose' && name.replace(/[-_][^-_]+[-_]\d+$/, '') === key,
    );
    if (!isComposed && !scan.find('container', name))
      scan.findings.push({ kind: 'container', name, detail: `${engine}, ${image}` });
  }
}

export function findMounts(scan: Scan): void {
  for (const { path, device, type } of mountTable(ROOT))
    if (!/^\/(boot(\/efi)?|run|tmp)?$/.test(path) && !scan.find('mount', path))
      scan.findings.push({ kind: 'mount', name: path, detail: `${type} from ${device}` });
}

/** The kernel does not expose its defaults. These are often tuned, and do not depend on the machine. */
const KERNEL_DEFAULTS = {
  'net.ipv4.ip_forward': '0',
  'net.ipv4.ip_nonlocal_bind': '0',
  'net.ipv4.tcp_fin_timeout': '60',
  'net.ipv4.tcp_keepalive_time': '7200',
  'net.ipv6.conf.all.forwarding': '0',
  'kernel.randomize_va_space': '2',
  'vm.max_map_count': '65530',
  'vm.overcommit_memory': '0',
  'vm.swappiness': '60',
};

/** Finds kernel settings that differ from the configuration files, or from a known default. */
export function findSysctls(scan: Scan): void {
  const files = new Map(
    ['/usr/lib', '/run', '/etc'].flatMap((parent) =>
      listIfAny(ROOT, `${parent}/sysctl.d`).map((name) => [name, `${parent}/sysctl.d/${name}`] as const),
    ),
  );
  const text = [...files]
    .filter(([name]) => name.endsWith('.conf'))
    .sort()
    .map(([, path]) => textAt(path))
    .join('\n');
  const expected = new Map(Object.entries(KERNEL_DEFAULTS));
  const isContainer = existsSync('/run/systemd/container');
  // A container inherits this setting from its host.
  if (isContainer) expected.delete('net.ipv4.ip_forward');
  for (const [, name = '', value = ''] of text.matchAll(/^-?([\w.-]+)[ \t]*=(.*)/gm)) expected.set(name, value);
  const normalized = (value: string): string =>
    value
      .trim()
      .replace(/\s+/g, ' ')
      .replace(/^0x\w+$/, (hex) => `${Number(hex)}`);
  for (const [name, configured] of expected) {
    if (scan.find('sysctl', name) || (isContainer && !name.startsWith('net.'))) continue;
    scan.attempt(name, () => {
      const value = normalized(textAt(`/proc/sys/${name.replaceAll('.', '/')}`));
      if (value === '' || value === normalized(configured)) return;
      scan.findings.push({
        kind: 'sysctl',
        name,
        detail: `${value} in the running kernel, instead of ${normalized(configured)}`,
      });
    });
  }
}
