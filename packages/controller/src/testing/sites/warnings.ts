import { command, defineRole, defineSite, diagnostic, file, z } from '@rolecall/roles';

const source = defineRole({
  name: 'source',
  resources: () => [file('/etc/source', { content: '' })],
  outputs: ({ host }) => ({ address: host.address }),
});

const shop = defineRole({
  name: 'shop',
  params: z.object({ source: z.string() }),
  decide: () => ({ warnings: ['a sentence without a code' as never] }),
  warnings: () => [diagnostic('shop.no_tls', 'logins are not encrypted', 'set `tls`')],
  resources: ({ params }) => [
    file('/etc/shop', { content: params.source }),
    command('count', { argv: `wc -l /etc/shop | sort`.split(' '), creates: '/etc/count' }),
  ],
});

/** `shop` has three warnings, and can only be planned once the facts of `c` are known. */
export default defineSite({
  name: 'warnings',
  hosts: { a: {}, b: {}, c: {} },
  acceptWarnings: [
    { code: 'shop.no_tls', reason: 'The proxy encrypts' },
    { code: 'shell_line', subject: 'source', reason: 'Only for another use' },
  ],
  use: () => {
    shop.on(['a', 'b'], { source: source.on('c').output.address });
  },
});
