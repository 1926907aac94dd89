import type { Catalog, HostName, Sha256 } from '@rolecall/protocol';
import { askHost } from '../../agents/hub/ask-host.ts';
import type { Services } from '../../contract/services.ts';

const RUNNING = ['active', 'reloading'];

/**
 * Fallback health check for roles without a probe. Returns an error message if a service in the applied catalog is not
 * running.
 */
export async function whyServiceIsDown(
  services: Services,
  host: HostName,
  catalog: Sha256,
): Promise<string | undefined> {
  const bytes = await services.blobs.get(catalog);
  const resources = bytes === undefined ? [] : (JSON.parse(Buffer.from(bytes).toString('utf8')) as Catalog).resources;
  const units = resources
    .filter(({ kind, params }) => kind === 'service' && params.running === true)
    .map(({ key }) => (/\.(service|socket|timer|path|mount|target)$/.test(key) ? key : `${key}.service`));
  const answers = await askHost(
    services,
    host,
    units.map((name) => ({ ask: 'unit', name })),
  );
  for (const [index, answer] of answers.entries()) {
    if (answer?.is === 'absent') return `${units[index]} does not exist`;
    if (answer?.is !== 'value') return `the state of ${units[index]} could not be read`;
    const { active } = answer.value as { readonly active?: string };
    if (active !== undefined && !RUNNING.includes(active)) return `${units[index]} is ${active}`;
  }
  return undefined;
}
