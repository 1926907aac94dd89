import { placeholderRole } from '@rolecall/roles';

/** The host that operators work from. */
export const adminHost = placeholderRole({ name: 'admin-host' });

/** The host that serves downloads in an offline installation. */
export const assetHost = placeholderRole({
  name: 'asset-host',
  needs: {
    listens: [{ name: 'http', port: 8080, from: ['cassandra', 'elasticsearch', 'minio', 'restund', 'admin-host'] }],
  },
});
