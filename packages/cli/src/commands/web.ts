import type { Define } from '../define.ts';
import { openClient } from '../open.ts';
import { openBrowser } from '../open-browser.ts';

/** `controller web`: opens the web console, signed in as the current operator. */
export const define: Define = (command, context) => {
  command
    .option('--no-open', 'print the link without opening a browser')
    .action(async ({ open }: { readonly open: boolean }) => {
      const client = openClient(context);
      const { url } = await client.call('status', {});
      const { ticket, url: pageUrl = url } = await client.call('web.ticket', {});
      const link = `${pageUrl}/#ticket=${ticket}`;
      context.stderr.write('single-use sign-in link, valid for one minute:\n');
      context.stdout.write(`${link}\n`);
      if (open) openBrowser(link);
    });
};
