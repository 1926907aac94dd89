// A provider compares its state with a goal, so it reports pending work as a property: `newer: "2.0"`, with the goal
// `null`. Shown as old and new values, these read backwards.

import type { Json } from './json.ts';
import { AUTO_INSTALLED } from './package-transaction.ts';

/** A property that stands for work to do, or for a finding. */
export interface PseudoProperty {
  /** The goal, if it is a constant. A rollback may use the same name for something else. */
  readonly goal?: Json;
  /** The name to show. Defaults to the property's. */
  readonly label?: string;
  /** Returns the lines to show: none to hide it, or undefined if its values already read well. */
  readonly say?: (found: string, goal: Json) => readonly string[] | undefined;
  /** The text to show if the host has no value. It is hidden by default. */
  readonly whenNew?: (goal: Json) => string;
  /** It holds the reason why the other properties could not be read. */
  readonly isUnreadable?: true;
}

const HIDDEN: PseudoProperty = { goal: true, say: () => [] };

const step = (goal: Json, label: string, say: (found: string) => string): PseudoProperty => ({
  goal,
  label,
  say: (found) => [say(found)],
});

const unreadable = (goal: Json): PseudoProperty => ({
  ...step(goal, 'current state', (reason) => (reason.startsWith('unknown') ? reason : `unknown (${reason})`)),
  isUnreadable: true,
});

const finding = (label: string): PseudoProperty => step(null, label, (found) => found);

const install = (sha256: Json): string => `install (SHA-256 ${String(sha256).slice(0, 12)}…)`;

const connection = unreadable('ok');
const loaded = step(true, 'systemd', () => 'load the current unit');
const password = step('as declared', 'password', () => 'set to the declared one');

/** By kind and property. */
export const PSEUDO_PROPERTIES: Readonly<Record<string, Readonly<Record<string, PseudoProperty>>>> = {
  absent: { there: step('nothing', 'delete', (type) => `the existing ${type === 'other' ? 'special file' : type}`) },
  alternatives: { chosen: step(true, 'selection', () => 'switch from automatic to manual') },
  'ansible.module': { done: HIDDEN },
  'ansible.task': {
    checkMode: step('ok', 'check mode', (result) =>
      result === 'failed' ? 'the task failed, so its effect is unknown' : 'the task reported a change',
    ),
  },
  aptRepository: { trust: { goal: 'valid' } },
  artifact: {
    content: {
      whenNew: install,
      say: (found, sha256) => [`${install(sha256)} in place of ${found.replace(/^(\w{12})\w+/, '$1…')}`],
    },
    surplus: step([], 'old versions', (versions) => `delete ${versions}`),
  },
  assert: { holds: HIDDEN },
  authorizedKey: { otherKeys: step([], 'other keys', (keys) => `remove ${keys}`) },
  certificate: { validity: step('valid', 'certificate file', (why) => `replace (${why})`) },
  compose: {
    containers: { goal: 'up to date', say: (work) => (work.startsWith('unknown: ') ? [work] : work.split('; ')) },
    recorded: step(true, 'project', () => 'take over; it was started by hand'),
  },
  container: { loaded },
  dnsRecord: { server: unreadable('answers') },
  file: { seeded: step(true, 'seed', () => 'write the initial content') },
  filesystem: { unusedMiB: step(null, 'size', (unused) => `grow by ${unused} MiB`) },
  firewall: {
    live: step(true, 'kernel', () => 'load the rules'),
    controller: step(true, 'controller', () => 'allow its current address'),
    firewalld: step(null, 'firewalld', () => 'update its rules'),
  },
  git: { submodules: step('up to date', 'submodules', () => 'update') },
  guardedFile: { proven: step(true, 'check', () => 'confirm that the host still reaches the controller') },
  'kubernetes.object': {
    'state unknown': unreadable(null),
    'still to change': finding('still to change'),
    refused: finding('refused'),
    'not ready': finding('not ready'),
  },
  'kubernetes.release': { 'state unknown': unreadable(null), 'also set': finding('also set') },
  mysqlDatabase: { connection },
  mysqlGrant: { connection },
  mysqlUser: { connection, login: password },
  package: {
    status: {
      goal: 'installed',
      say: (status) =>
        status === AUTO_INSTALLED ? ['mark as manually installed, so that autoremove keeps it'] : undefined,
    },
    newer: step(null, 'upgrade', (version) => `to ${version}`),
    atLeast: {
      label: 'minimum version',
      whenNew: String,
      say: (installed, minimum) => [`upgrade from ${installed} to at least ${minimum}`],
    },
    installed: step(null, 'remove', (version) => `version ${version}`),
  },
  postgresDatabase: { connection },
  postgresExtension: { connection },
  postgresGrant: {
    connection,
    missing: step(0, 'privileges', (count) => `grant ${count} that ${count === '1' ? 'is' : 'are'} missing`),
  },
  postgresUser: { connection, password },
  pythonEnv: { packages: step('as declared', 'packages', (why) => `install (${why})`) },
  reboot: { done: HIDDEN },
  service: { owed: { goal: [] } },
  sysctl: {
    overriddenBy: step(null, 'at boot', (file) => `${file} would set another value`),
    differingInterfaces: step(null, 'interfaces', (keys) => `also set ${keys}`),
  },
  timer: { loaded },
  unit: { loaded },
  user: { password, homeExists: step(true, 'home directory', () => 'create') },
  wait: { holds: HIDDEN },
};
