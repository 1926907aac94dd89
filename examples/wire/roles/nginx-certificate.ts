import { command, defineRole, directory, file, secretParam, z } from '@rolecall/roles';

const PATHS = { certificate: '/etc/ssl/wire/chain.pem', key: '/etc/ssl/wire/key.pem' };

/** Writes a certificate from secrets. Pass `cluster` as the `tls` of an nginx site. */
export const nginxCertificate = defineRole({
  name: 'nginx-certificate',
  params: z.object({ chain: secretParam(), key: secretParam() }),
  resources: ({ params }) => {
    const files = [
      file(PATHS.certificate, { content: `${params.chain}\n`, mode: 0o600 }),
      file(PATHS.key, { content: `${params.key}\n`, mode: 0o600 }),
    ];
    return [
      directory('/etc/ssl/wire'),
      ...files,
      // Unlike a name, a pattern may match nothing, as it does before nginx is installed.
      command('reload nginx', { argv: ['systemctl', 'try-reload-or-restart', 'nginx.service*'], runOn: files }),
    ];
  },
  clusterOutputs: () => PATHS,
});
