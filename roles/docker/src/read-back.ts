import { containsSecret, type Declared, liveSettings, programText } from '@rolecall/roles';
import type { Settings } from './settings.ts';

const PRINT_SETTINGS = programText(new URL('./print-settings.sh', import.meta.url));

const BRIDGE_KEYS = ['bip', 'fixed-cidr', 'icc', 'ip', 'ip-masq', 'ipv6', 'mtu'];
const ENGINE_KEYS = `debug default-address-pools default-runtime exec-opts experimental insecure-registries labels
  live-restore log-driver registry-mirrors`.split(/\s+/);

/** The engine always trusts these. */
const LOOPBACK = ['127.0.0.0/8', '::1/128'];

/** Turns `10.1.2.3/8` into `10.0.0.0/8`. Returns anything but an IPv4 range as it is. */
function withoutHostBits(text: string): string {
  const [, address, bits] = /^([\d.]+)\/(\d+)$/.exec(text) ?? [];
  if (address === undefined) return text;
  const maskOf = (index: number) => 0xff00 >> Math.min(8, Math.max(0, Number(bits) - 8 * index));
  const octets = address.split('.').map((octet, index) => Number(octet) & maskOf(index));
  return `${octets.join('.')}/${bits}`;
}

/** Spells a value, or an element of a list, as print-settings.sh does. */
function spell(key: string, value: unknown): string {
  if (key === 'default-address-pools') {
    const { base, size, Base = base, Size = size } = value as Settings;
    return `${Base}:${Size}`;
  }
  if (key === 'registry-mirrors') return `${value}`.replace(/\/$/, '');
  if (key === 'insecure-registries' || key === 'fixed-cidr')
    return withoutHostBits(`${value}`.replace(/^https?:\/\//i, ''));
  return `${value}`;
}

/** Returns the declared values that the engine can report. */
export function expectedSettings(settings: Settings): Record<string, string> {
  const keys = [...ENGINE_KEYS, ...(settings.bridge === 'none' ? [] : BRIDGE_KEYS)];
  const entries = keys.flatMap((key) => {
    const values = [settings[key] ?? []].flat().map((value) => spell(key, value));
    const text = [...new Set(values)]
      .filter((value) => !LOOPBACK.includes(value))
      .sort()
      .join(', ');
    const isDefault = (text === '' || text === '0') && (key === 'exec-opts' || !Array.isArray(settings[key]));
    return isDefault || containsSecret(text) ? [] : [[key, text]];
  });
  return Object.fromEntries(entries);
}

/** Lists the other settings, so that plans can report changes to them. */
export function unverified(settings: Settings): { readonly unverifiedSettings?: readonly string[] } {
  const expected = expectedSettings(settings);
  const names = Object.keys(settings).filter((key) => !(key in expected));
  return names.length === 0 ? {} : { unverifiedSettings: names };
}

export const readBack = (settings: Settings): Declared =>
  liveSettings('docker', {
    expected: expectedSettings(settings),
    command: ['bash', '-c', PRINT_SETTINGS],
    waitingFor: 'a restart of Docker',
  });
