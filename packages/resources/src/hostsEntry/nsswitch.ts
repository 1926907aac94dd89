import { type DiagnosticText, diagnostic } from '@rolecall/protocol/diagnostic';
import type { Host } from '../contract/host.ts';
import { reasonOf } from '../host/read-each.ts';
import { linkedTextAt } from '../host/text-at.ts';

const NSSWITCH = '/etc/nsswitch.conf';

/** Returns warnings if name lookups skip /etc/hosts, or ask DNS first. */
export async function lookupWarnings(host: Host): Promise<readonly DiagnosticText[]> {
  try {
    return warningsIn((await linkedTextAt(host, NSSWITCH)) ?? '');
  } catch (error) {
    return [diagnostic('check_skipped', `could not check whether name lookups use /etc/hosts: ${reasonOf(error)}`)];
  }
}

function warningsIn(nsswitch: string): readonly DiagnosticText[] {
  const line = [...nsswitch.matchAll(/^[ \t]*hosts[ \t]*:([^#\n]*)/gm)].at(-1)?.[1];
  // The default includes /etc/hosts.
  if (line === undefined) return [];
  const sources = line.replaceAll(/\[[^\]]*\]/g, ' ').split(/\s+/);
  // systemd-resolved reads /etc/hosts itself.
  const position = sources.findIndex((source) => source === 'files' || source === 'resolve');
  if (position === -1)
    return [
      diagnostic(
        'setting_not_in_effect',
        `name lookups ignore this entry, because the hosts line of ${NSSWITCH} lacks "files"`,
      ),
    ];
  return sources.slice(0, position).includes('dns')
    ? [
        diagnostic(
          'setting_not_in_effect',
          `DNS can override this entry, because the hosts line of ${NSSWITCH} has "dns" before "files"`,
        ),
      ]
    : [];
}
