import type { Sha256, UseName } from '@rolecall/protocol';
import type { BackupList } from '@rolecall/protocol/api/backups';
import { doubtAbout } from '@rolecall/protocol/backups/choose-backup';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { Client } from '../client/client.ts';
import type { Context } from '../context.ts';
import type { Define } from '../define.ts';
import { EXIT } from '../exit.ts';
import { listing } from '../list.ts';
import { siteFileOption } from '../options/site-options.ts';
import { type ParameterOptions, parameterOptions } from '../options/site-parameters.ts';
import { printFindings, uploadSite } from '../site.ts';
import { backupsText, backupWarnings } from '../views/backups-text.ts';

interface Options extends ParameterOptions {
  readonly site?: string;
}

async function upload(client: Client, context: Context, options: Options): Promise<Sha256> {
  const loaded = await uploadSite(client, context, options.site, options);
  if (loaded.ok) return loaded.bundle;
  printFindings(loaded.findings, context);
  throw new ControllerError('bad_site', `cannot load ${options.site}`);
}

/** `controller backups [USE]`: lists backups and their problems. */
export const define: Define = (command, context) => {
  parameterOptions(command).argument('[use]', 'the cluster whose backups to list (default: all)');
  siteFileOption(command, 'the applied sites');
  let bundle: Sha256 | undefined;
  listing<BackupList, Options>(command, context, {
    async ask(client, options, [name]) {
      const use = name as UseName | undefined;
      if (options.site === undefined && (options.set ?? options.env) !== undefined)
        throw new ControllerError('no_site', '--set and --env need --site');
      if (options.site === undefined) return client.call('backups.list', { use });
      bundle ??= await upload(client, context, options);
      return client.call('backups.ofSite', { bundle, use });
    },
    document: (list) => ({ schema: 'rolecall/backups/1', ...list }),
    text: backupsText,
    diagnostics: backupWarnings,
    exitCode: (list) => (doubtAbout(list) === undefined ? EXIT.success : EXIT.hostUnreachable),
  });
};
