import { app } from '@rolecall/app';
import { docker } from '@rolecall/docker';
import { mariadb } from '@rolecall/mariadb';
import { nginx } from '@rolecall/nginx';
import { postgresql } from '@rolecall/postgresql';
import { defineSite } from '@rolecall/roles';
import { wireguard } from '@rolecall/wireguard';

/** Roles that declare nothing for a host until they have inspected it. */
export default defineSite({
  name: 'inspecting',
  networks: { private: '10.77.0.0/24' },
  hosts: { 'staging-1': { addresses: { private: '10.77.0.1' } }, 'prod-1': { addresses: { private: '10.77.0.2' } } },
  use: () => {
    wireguard.on(['staging-1', 'prod-1'], { subnet: '10.77.0.0/24' });
    postgresql.on('prod-1', {});
    mariadb.on('staging-1', {});
    docker.on('staging-1', {});
    const git = { repository: 'https://git.example.net/shop.git', ref: 'main' };
    const shop = app.on('prod-1', { git, packages: ['libpq5'], command: ['./serve'], port: 8000 });
    nginx.on('prod-1', { sites: { shop: { names: ['shop.example.net'], proxy: shop.outputs } } });
  },
});
