import { ControllerError } from '@rolecall/protocol/controller-error';
import { loginNamed, readContexts, writeContexts } from '../client/contexts.ts';
import type { Define } from '../define.ts';
import { openClient } from '../open.ts';
import { table } from '../views/table.ts';

/** `controller contexts`: lists the controllers that `login` has saved. Subcommands select or remove one. */
export const define: Define = (command, context) => {
  const { environment, stdout } = context;
  command.action(() => {
    const { current, contexts } = readContexts(environment);
    const rows = Object.entries(contexts).map(([name, { url }]) => [name, url, name === current ? 'yes' : '']);
    stdout.write(
      rows.length === 0
        ? 'No contexts. To add one, pass its URL to `controller login`.\n'
        : table(['NAME', 'URL', 'CURRENT'], rows),
    );
  });
  command
    .command('use <name>')
    .description('select the controller that later commands use')
    .action((name: string) => {
      const saved = readContexts(environment);
      const { url } = loginNamed(saved, name);
      writeContexts(environment, { ...saved, current: name });
      stdout.write(`using ${url}\n`);
    });
  command
    .command('remove <name>')
    .description('delete a saved login; its token stays valid')
    .action((name: string) => {
      const saved = readContexts(environment);
      loginNamed(saved, name);
      const { [name]: _, ...contexts } = saved.contexts;
      writeContexts(environment, { current: saved.current === name ? undefined : saved.current, contexts });
      stdout.write(`removed ${name}\n`);
    });
  command
    .command('fingerprint')
    .description("print the selected controller's fingerprint, for others to check when they log in")
    .action(async () => {
      const { fingerprint } = await openClient(context).call('status', {});
      if (fingerprint === undefined)
        throw new ControllerError('too_old', "this controller's release does not report its fingerprint");
      stdout.write(`${fingerprint}\n`);
    });
};
