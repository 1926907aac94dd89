import { randomBytes } from 'node:crypto';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { dataFolder } from '@rolecall/controller/data-directory';
import type { Output, Sha256, SiteDocument } from '@rolecall/protocol';
import type { Client } from './client/client.ts';
import { selectedLogin } from './client/contexts.ts';
import type { Context } from './context.ts';
import { openClient } from './open.ts';

/** A controller client. `alone` is true if the controller is a temporary one without any hosts. */
export interface ControllerHandle extends AsyncDisposable {
  readonly client: Client;
  readonly alone: boolean;
}

/**
 * Connects to the configured controller. If none is configured or running locally, as in a CI job, starts a temporary
 * controller that is removed on dispose.
 */
export async function connectOrStartTemporary(context: Context): Promise<ControllerHandle> {
  const { options, environment } = context;
  const configured = options.controller ?? options.data ?? environment.ROLECALL_CONTROLLER ?? environment.ROLECALL_DATA;
  if (
    (configured ?? selectedLogin(context)) !== undefined ||
    existsSync(join(dataFolder(undefined, environment), 'control.sock'))
  )
    return { client: openClient(context), alone: false, [Symbol.asyncDispose]: async () => {} };
  const data = mkdtempSync(join(tmpdir(), 'rolecall-alone-'));
  const remove = () => rmSync(data, { recursive: true, force: true });
  try {
    const { startController } = await import('@rolecall/controller');
    const agentFiles = () => Promise.reject(new Error('a temporary controller cannot enroll hosts'));
    const controller = await startController({ data, port: 0, standalone: true, logLevel: 'silent', agentFiles });
    return {
      client: openClient({ ...context, options: { ...options, data } }),
      alone: true,
      [Symbol.asyncDispose]: async () => {
        await controller.close();
        remove();
      },
    };
  } catch (error) {
    remove();
    throw error;
  }
}

/**
 * Sets a placeholder value for each secret that is not generated, so that code that depends on it can be validated too.
 */
export async function setPlaceholders(client: Client, site: Pick<SiteDocument, 'secrets'>): Promise<void> {
  const unset = site.secrets.filter(({ generate }) => generate === undefined);
  const value = randomBytes(48).toString('base64url');
  for (const { name } of unset) await client.call('secrets.set', { name, value: btoa(value) });
}

/** Validates a bundle, after making up for the packs and secrets that the controller lacks. */
export async function validateBundle(
  { client, alone }: Pick<ControllerHandle, 'client' | 'alone'>,
  context: Context,
  bundle: Sha256,
): Promise<Output<'site.validate'>> {
  const first = await client.call('site.validate', { bundle });
  if (!alone && first.findings.some(({ code }) => code === 'pack_not_admitted')) {
    const { trustShippedPacks } = await import('./shipped-packs.ts');
    if (await trustShippedPacks(client, context)) return validateBundle({ client, alone }, context, bundle);
  }
  if (!alone || first.site === null) return first;
  await setPlaceholders(client, first.site);
  for (;;) {
    const result = await client.call('site.validate', { bundle, skips: ['secrets', 'certificates'] });
    // The temporary controller has no hosts to run packs on, so admit them all. The real controller still requires an
    // admin to admit them.
    const packs = (await client.call('packs.list', {})).filter(({ state }) => state === 'asked');
    if (packs.length === 0) return result;
    for (const { pack } of packs) await client.call('packs.admit', { pack });
  }
}
