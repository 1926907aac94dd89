import type { ApiMethod, Input, Output } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { diagnostic } from '@rolecall/protocol/diagnostic';
import { RHEL_IDS } from '@rolecall/protocol/os-family';
import { cvesIn } from '@rolecall/protocol/query-warnings';

/** Calls the API with the operator's own rights. */
type Call = <Method extends ApiMethod>(method: Method, input: Input<Method>) => unknown;

/** Proxies commonly limit all headers together to 4 KiB. */
const MAX_HEADER_CHARS = 3_000;
const MAX_CVES = 10;
const MORE = diagnostic(
  'more_warnings',
  'there may be more warnings',
  'to see them, pass each CVE to `controller vulnerabilities`',
);

async function warningsFor(id: string, call: Call): Promise<readonly string[]> {
  try {
    return ((await call('vulnerabilities.list', { where: '*', id })) as Output<'vulnerabilities.list'>).warnings ?? [];
  } catch (error) {
    if (!(error instanceof ControllerError)) throw error;
    return [
      diagnostic('check_skipped', `cannot check which packages the advisories for ${id} cover: ${error.message}`),
    ];
  }
}

async function securityUpdateWarnings(expressions: readonly string[], call: Call): Promise<readonly string[]> {
  if (!expressions.some((text) => /\bupdates\b.*\bsecurity\b/.test(text))) return [];
  // Agents of 0.2.0 do not count these updates.
  const where = `updates.unclassified > 0 or (os.id in (${RHEL_IDS.join(', ')}) and updates.count > 0 and not updates.unclassified exists)`;
  try {
    const rows = (await call('query', { where, select: [], withUnknown: true })) as Output<'query'>;
    if (rows.every(({ unknown }) => unknown)) return [];
    return [
      diagnostic(
        'advisory_gap',
        'updates.security may omit pending updates from repositories without advisories',
        `see: controller query '${where}'`,
      ),
    ];
  } catch (error) {
    if (!(error instanceof ControllerError)) throw error;
    return [diagnostic('check_skipped', `cannot check whether updates.security is complete: ${error.message}`)];
  }
}

/** Returns the header that names the limits of the `cve` and `updates.security` facts in a call's input, if there are any. */
export async function queryWarningsHeader(input: unknown, call: Call): Promise<string | undefined> {
  const { where, limit, select } = (input ?? {}) as Record<string, unknown>;
  const expressions = [where, limit, select].flat().filter((value) => typeof value === 'string');
  const ids = cvesIn(...expressions);
  const warnings = new Set(await securityUpdateWarnings(expressions, call));
  for (const id of ids.slice(0, MAX_CVES)) for (const text of await warningsFor(id, call)) warnings.add(text);
  const sent = [...warnings];
  while (JSON.stringify(sent).length > MAX_HEADER_CHARS) sent.pop();
  if (sent.length < warnings.size || ids.length > MAX_CVES) sent.push(MORE);
  return sent.length === 0 ? undefined : JSON.stringify(sent).replace(/[^ -~]/g, '?');
}
