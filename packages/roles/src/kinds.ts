import { OnlyIf, Removal, type Source, secretsIn } from '@rolecall/protocol';
import { type InputOf, kinds } from '@rolecall/resources';
import type { z } from 'zod';
import { type Declared, declare } from './declared.ts';
import { RoleError } from './error.ts';
import { noteOwnerless } from './given-by-folder.ts';
import { placeOf } from './place.ts';
import { plainAt } from './plain.ts';
import type { Secret } from './secret.ts';

/**
 * What an author may write where a kind wants a T: a secret for a text, a declared resource where resources are named. The words
 * of a command stay plain texts, since every user of a host can read them.
 */
export type Written<T> = T extends string
  ? string extends T
    ? T | Secret
    : T
  : T extends readonly unknown[]
    ? Readonly<T>
    : T extends object
      ? {
          readonly [K in keyof T]: K extends 'restartOn' | 'reloadOn' | 'runOn'
            ? readonly (Declared | string)[]
            : Written<T[K]>;
        }
      : T;

/** What every kind takes beside its own parameters. */
export interface CommonOptions {
  /**
   * What happens once it is no longer declared: `always` takes it away, also what holds data or stood there before; `made` what holds data, but not
   * what stood there before; `keep` leaves it. Without a word, those two are kept and the rest is taken away.
   */
  readonly remove?: Removal;
  /**
   * A program with its words that changes nothing, asked on the host when the resource's turn comes. Unless it ends with 0, the resource is left as it is:
   * `onlyIf: ['test', '-d', '/srv/old']`.
   */
  readonly onlyIf?: readonly string[];
  /**
   * Lets the resource's guard write to the host, also during a plan. Every plan says so. Guards are `onlyIf`, `unless`,
   * and the `command` of `assert`, `wait` and `reboot`.
   * @default false: a guard sees a read-only file system with a private /tmp
   * @example command('pull the image', { argv: ['podman', 'pull', image], unless: ['podman', 'image', 'exists', image], guardWrites: true })
   */
  readonly guardWrites?: boolean;
}

/** A kind of ours, or one that a role brings. */
interface AnyKind {
  readonly kind: string;
  readonly params: z.ZodObject;
  readonly key: (params: never) => string;
}

type Options<K, Key extends string> = Written<Omit<InputOf<K>, Key>> & CommonOptions;
type Rest<O> = Record<string, never> extends O ? [options?: O] : [options: O];

/** A kind as a function: its key first, everything else second. */
export type KindFunction<K extends AnyKind, Key extends string> = (
  key: string,
  ...rest: Rest<Options<K, Key>>
) => Declared<K['kind']>;

/** Checks parameters against their kind and declares the resource at a place. */
export function declaredAt<K extends AnyKind>(
  kind: K,
  { remove, onlyIf, guardWrites, ...params }: CommonOptions & Readonly<Record<string, unknown>>,
  at: Source,
): Declared<K['kind']> {
  if (remove !== undefined && !Removal.safeParse(remove).success) {
    throw new RoleError(
      'bad_resource',
      `this ${kind.kind} cannot be: remove is 'always', 'keep' or 'made', or left out`,
      {
        at,
      },
    );
  }
  const known = kind.params.safeParse(plainAt(params, at));
  if (!known.success) {
    const issues = known.error.issues.map(({ path, message }) =>
      path.length === 0 ? message : `${path.join('.')}: ${message}`,
    );
    throw new RoleError('bad_resource', `this ${kind.kind} cannot be: ${issues.join('; ')}`, { at });
  }
  const key = kind.key(known.data as never);
  const [secret] = secretsIn(key);
  if (secret !== undefined) throw new RoleError('secret_exposed', `the secret ${secret} names a ${kind.kind}`, { at });
  const common = {
    ...(remove === undefined ? {} : { remove }),
    ...conditionOf(onlyIf, at),
    ...writeAccessOf(guardWrites, at),
  };
  const made = declare({ kind: kind.kind, key, params: plainAt(known.data, at), ...common, source: at });
  noteOwnerless(made, params);
  return made;
}

function conditionOf(onlyIf: CommonOptions['onlyIf'], at: Source): Pick<Declared, 'onlyIf'> {
  if (onlyIf === undefined) return {};
  const known = OnlyIf.safeParse(onlyIf);
  if (known.success && secretsIn(known.data.join(' ')).length === 0) return { onlyIf: known.data };
  throw new RoleError('bad_resource', '`onlyIf` is a program with its words, and no secret is among them', { at });
}

function writeAccessOf(guardWrites: unknown, at: Source): Pick<Declared, 'guardWrites'> {
  if (guardWrites === true) return { guardWrites };
  if (guardWrites === undefined || guardWrites === false) return {};
  throw new RoleError('bad_resource', '`guardWrites` must be true or false', { at });
}

/** Makes a kind a function as roles call it; `name` is the parameter that comes first. For kinds that a role brings, see `defineKind`. */
export function kindFunction<K extends AnyKind, Key extends string>(kind: K, name: Key): KindFunction<K, Key> {
  const make: (key: string, options?: object) => Declared<K['kind']> = (key, options = {}) =>
    declaredAt(kind, { ...options, [name]: key }, placeOf(make));
  return make;
}

/** A repository of Debian packages, with its key. */
export const aptRepository = kindFunction(kinds.aptRepository, 'name');
/** A release without a package, unpacked into a folder for its version. */
export const artifact = kindFunction(kinds.artifact, 'path');
/** A regular file: its whole `content`, or the `keys`, `lines` and `blocks` that you own. */
export const file = kindFunction(kinds.file, 'path');
/** A directory. Its contents are left alone. */
export const directory = kindFunction(kinds.directory, 'path');
/** A path where nothing may be. */
export const absent = kindFunction(kinds.absent, 'path');
/** A symbolic link. */
export const link = kindFunction(kinds.link, 'path');
/** A Debian package. */
export const pkg = kindFunction(kinds.package, 'name');
/** Every package at the newest version that the host's lists name. */
export const packageUpdates = kindFunction(kinds.packageUpdates, 'only');
/** A systemd unit file, or a drop-in of one. */
export const unit = kindFunction(kinds.unit, 'name');
/** Whether a systemd service is enabled and running, and what makes it restart or reload. */
export const service = kindFunction(kinds.service, 'name');
export const user = kindFunction(kinds.user, 'name');
export const group = kindFunction(kinds.group, 'name');
/** A kernel setting, now and after every boot. */
export const sysctl = kindFunction(kinds.sysctl, 'name');
/** A certificate with its private key. You provide both, or the host creates and renews them. */
export const certificate = kindFunction(kinds.certificate, 'path');
/** A record on a name server that accepts dynamic updates. */
export const dnsRecord = kindFunction(kinds.dnsRecord, 'name');
/** A container as a systemd unit. A `service` with the same name runs it. */
export const container = kindFunction(kinds.container, 'name');
/** Runs a program, unless its guards say that there is nothing to do. */
export const command = kindFunction(kinds.command, 'name');
/** Waits until a port is open, an address answers, a program exits with 0, or a path exists. */
export const wait = kindFunction(kinds.wait, 'name');
/** A requirement that the host must already meet. If it does not, the step fails with the hint. */
export const assert = kindFunction(kinds.assert, 'name');

/** The address of a host name, in /etc/hosts. */
export const hostsEntry = kindFunction(kinds.hostsEntry, 'name');
/** Limits for the sessions of a user or group. */
export const limits = kindFunction(kinds.limits, 'domain');
/** The name of the host. */
export const hostname = kindFunction(kinds.hostname, 'name');
/** The time zone of the host. */
export const timezone = kindFunction(kinds.timezone, 'zone');
/** A locale that programs can use. */
export const locale = kindFunction(kinds.locale, 'name');
/** A key with which a user may log in over SSH. */
export const authorizedKey = kindFunction(kinds.authorizedKey, 'user');
/** Rules for sudo. */
export const sudoers = kindFunction(kinds.sudoers, 'name');
/** A command that cron runs. */
export const cron = kindFunction(kinds.cron, 'name');
/** How logs are rotated. */
export const logRotate = kindFunction(kinds.logRotate, 'name');
/** Chooses the program behind a common name such as `editor`. */
export const alternatives = kindFunction(kinds.alternatives, 'name');
/** Rules for incoming and outgoing traffic. The host undoes them if they cut it off. */
export const firewall = kindFunction(kinds.firewall, 'name');
/** A command that systemd runs at set times, spread over hosts. */
export const timer = kindFunction(kinds.timer, 'name');
/** Reboots the host if needed, or once. The run continues afterwards. */
export const reboot = kindFunction(kinds.reboot, 'name');
/** When the kernel uses transparent huge pages, now and after every boot. */
export const hugepages = kindFunction(kinds.hugepages, 'enabled');
/** A kernel module with its options, loaded now and after every boot. */
export const kernelModule = kindFunction(kinds.kernelModule, 'name');
/** A file system, created only on a blank device. */
export const filesystem = kindFunction(kinds.filesystem, 'device');
/** A file system mounted at a path, now and at boot. */
export const mount = kindFunction(kinds.mount, 'path');
/** A device or file that is used for swap, or none at all. */
export const swap = kindFunction(kinds.swap, 'path');
/** A file whose change may cut the host off: put back by itself when the controller is out of reach. */
export const guardedFile = kindFunction(kinds.guardedFile, 'path');
