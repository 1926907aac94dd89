import { kinds } from '@rolecall/resources';
import { kindFunction } from './kind-function.ts';

/** The stream of a dnf module. */
export const dnfModule = kindFunction(kinds.dnfModule, 'name');
/** A dnf repository and its signing key. */
export const dnfRepository = kindFunction(kinds.dnfRepository, 'name');
/** A switch in the SELinux policy. */
export const selinuxBoolean = kindFunction(kinds.selinuxBoolean, 'name');
/** The SELinux type of a file or directory tree. */
export const selinuxFileContext = kindFunction(kinds.selinuxFileContext, 'path');
/** The SELinux type of a port. */
export const selinuxPort = kindFunction(kinds.selinuxPort, 'port');
/** An apt repository and its signing key. */
export const aptRepository = kindFunction(kinds.aptRepository, 'name');
/**
 * A regular file. Manage its whole `content`, or only specific `keys`, `lines` and `blocks`.
 *
 * @example
 *   file('/etc/motd', { content: 'Welcome\n', mode: 0o644 })
 */
export const file = kindFunction(kinds.file, 'path');
/**
 * A directory. Its contents are not managed.
 *
 * @example
 *   directory('/srv/www', { owner: 'www-data' })
 */
export const directory = kindFunction(kinds.directory, 'path');
/**
 * A directory that contains only what sites declare and packages install.
 *
 * @example
 *   exclusive('/etc/sudoers.d')
 */
export const exclusive = kindFunction(kinds.exclusive, 'path');
/** Accepts a finding of `controller discover`. */
export const unmanaged = kindFunction(kinds.unmanaged, 'finding');
/** A path that must not exist. */
export const absent = kindFunction(kinds.absent, 'path');
/**
 * A symbolic link.
 *
 * @example
 *   link('/srv/www/current', { target: '/srv/www/v2' })
 */
export const link = kindFunction(kinds.link, 'path');
/**
 * A package, installed with apt or dnf.
 *
 * @example
 *   pkg('redis-server', { start: false })
 */
export const pkg = kindFunction(kinds.package, 'name');
/** Upgrades every package to the newest version in the host's package lists. */
export const packageUpdates = kindFunction(kinds.packageUpdates, 'only');
/**
 * A systemd unit file or drop-in.
 *
 * @example
 *   unit('redis-server.service', { dropIn: 'limits', content: '[Service]\nLimitNOFILE=65536\n' })
 */
export const unit = kindFunction(kinds.unit, 'name');
/**
 * A systemd service: whether it is enabled and running, and what triggers a restart or reload.
 *
 * @example
 *   service('nginx', { enabled: true, running: true, reloadOn: ['file:/etc/nginx/nginx.conf'] })
 */
export const service = kindFunction(kinds.service, 'name');
/**
 * A local user account.
 *
 * @example
 *   user('app', { system: true, home: '/var/lib/app' })
 */
export const user = kindFunction(kinds.user, 'name');
/**
 * A local group. Membership is declared on each `user`.
 *
 * @example
 *   group('app', { system: true })
 */
export const group = kindFunction(kinds.group, 'name');
/**
 * A kernel parameter, set immediately and on every boot.
 *
 * @example
 *   sysctl('vm.max_map_count', { value: 262144 })
 */
export const sysctl = kindFunction(kinds.sysctl, 'name');
/** A certificate with its private key. You provide both, or the host creates and renews them. */
export const certificate = kindFunction(kinds.certificate, 'path');
/** A record on a name server that accepts dynamic updates. */
export const dnsRecord = kindFunction(kinds.dnsRecord, 'name');
/** A checkout of a git repository at a branch, a tag or a commit. */
export const git = kindFunction(kinds.git, 'path');
/** A Python virtual environment, with packages that pip installs. */
export const pythonEnv = kindFunction(kinds.pythonEnv, 'path');
/** A PostgreSQL user or role. */
export const postgresUser = kindFunction(kinds.postgresUser, 'name');
/** A PostgreSQL database. */
export const postgresDatabase = kindFunction(kinds.postgresDatabase, 'name');
/** An extension in a PostgreSQL database. */
export const postgresExtension = kindFunction(kinds.postgresExtension, 'name');
/** One privilege of a PostgreSQL user, or its membership in a role. */
export const postgresGrant = kindFunction(kinds.postgresGrant, 'user');
/** A MariaDB or MySQL account. */
export const mysqlUser = kindFunction(kinds.mysqlUser, 'name');
/** A MariaDB or MySQL database. */
export const mysqlDatabase = kindFunction(kinds.mysqlDatabase, 'name');
/** The privileges of a MariaDB or MySQL account on one database, or on the server. */
export const mysqlGrant = kindFunction(kinds.mysqlGrant, 'user');
/** A Docker Compose project whose containers are running. */
export const compose = kindFunction(kinds.compose, 'name');
/**
 * Runs a program without a shell. Use `unless` or `creates` to say when there is nothing to do.
 *
 * @example
 *   command('build the index', { argv: ['/opt/app/index', '--all'], creates: '/var/lib/app/index' })
 */
export const command = kindFunction(kinds.command, 'name');
/**
 * Waits until a port is open, a URL responds, a command exits with 0, or a path exists.
 *
 * @example
 *   wait('redis is up', { port: 6379, timeoutMs: 30_000 })
 */
export const wait = kindFunction(kinds.wait, 'name');
/** Reads settings back from a running service, and warns about each declared value that is not in effect. */
export const liveSettings = kindFunction(kinds.liveSettings, 'name');
/** A requirement that the host must already meet. If it does not, the step fails with the hint. */
export const assert = kindFunction(kinds.assert, 'name');

/** An entry in /etc/hosts. */
export const hostsEntry = kindFunction(kinds.hostsEntry, 'name');
/** Resource limits for the sessions of a user or group. */
export const limits = kindFunction(kinds.limits, 'domain');
/** The hostname. */
export const hostname = kindFunction(kinds.hostname, 'name');
/** The time zone of the host. */
export const timezone = kindFunction(kinds.timezone, 'zone');
/** A generated locale. */
export const locale = kindFunction(kinds.locale, 'name');
/** An SSH public key that may log in as a user. */
export const authorizedKey = kindFunction(kinds.authorizedKey, 'user');
/** Rules for sudo. */
export const sudoers = kindFunction(kinds.sudoers, 'name');
/** A cron job. */
export const cron = kindFunction(kinds.cron, 'name');
/** Log rotation rules. */
export const logRotate = kindFunction(kinds.logRotate, 'name');
/** Chooses the program behind a common name such as `editor`. */
export const alternatives = kindFunction(kinds.alternatives, 'name');
/** Rules for incoming and outgoing traffic. The host undoes them if they cut it off. */
export const firewall = kindFunction(kinds.firewall, 'name');
/** A command that systemd runs on a schedule, optionally staggered across hosts. */
export const timer = kindFunction(kinds.timer, 'name');
/** Reboots the host if needed, or once. The run continues afterwards. */
export const reboot = kindFunction(kinds.reboot, 'name');
/** The transparent huge pages mode, set immediately and on every boot. */
export const hugepages = kindFunction(kinds.hugepages, 'enabled');
/** A kernel module and its options, loaded immediately and on every boot, or blacklisted. */
export const kernelModule = kindFunction(kinds.kernelModule, 'name');
/** A file system, created only on a blank device. It can grow with its device. */
export const filesystem = kindFunction(kinds.filesystem, 'device');
/** A file system, mounted immediately and on every boot. */
export const mount = kindFunction(kinds.mount, 'path');
/** A swap device or file, or no swap at all. */
export const swap = kindFunction(kinds.swap, 'path');
/**
 * A file whose change may cut off the host. It is restored automatically if the controller becomes unreachable. That is
 * unrelated to a resource's guards, such as `unless`, and to start guards.
 */
export const guardedFile = kindFunction(kinds.guardedFile, 'path');
