import { defineRole, defineSite, mysqlDatabase, mysqlGrant, mysqlUser, secretParam, z } from '@rolecall/roles';

const options = z.object({ privileges: z.string().default(''), collation: z.string().default('utf8mb4_bin') });

const objects = defineRole({
  name: 'objects',
  params: options.extend({ password: secretParam() }),
  resources: ({ params: { privileges, collation, password } }) => {
    const server = { host: '127.0.0.1', port: 3306, optionFile: '/root/admin.cnf' };
    const database = "my_shop`'s";
    if (privileges === '') return [];
    return [
      mysqlDatabase(database, { characterSet: 'utf8mb4', collation, server }),
      mysqlUser("o'shop", { from: '127.0.0.%', password, server }),
      mysqlGrant("o'shop", { from: '127.0.0.%', database, privileges: privileges.split('+') }),
      mysqlUser('existing', { password }),
      mysqlUser('nobody', { socket: true }),
      mysqlGrant('nobody', { database: '*', privileges: ['PROCESS'] }),
    ];
  },
});

/** The same objects on two servers that Rolecall does not manage. Without `privileges`, none are declared. */
export default defineSite({
  name: 'mysql-kinds',
  parameters: options,
  hosts: { mariadb: {}, mysql: {} },
  use: ({ secret, parameters }) => {
    objects.on(['mariadb', 'mysql'], { ...parameters, password: secret('password') });
  },
});
