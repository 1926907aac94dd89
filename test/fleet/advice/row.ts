import type { LabHost } from '../../lab/lab.ts';
import type { Fleet } from '../harness/fleet.ts';

/** The parameters of the subject's role, or a list of resources if it has none. Text is TypeScript. */
export type Declared = string | object;

class Placed {
  readonly members: readonly string[];
  readonly params: Declared;

  constructor(members: readonly string[], params: Declared) {
    this.members = members;
    this.params = params;
  }
}

/** Assigns the role to other hosts than `HOST`. */
export const on = (members: readonly string[], params: Declared): Declared => new Placed(members, params);
export const WITHOUT_ROLE = on([], {});

export interface Scene {
  readonly fleet: Fleet;
  /** The output from `says` on. It is empty before the refusal. */
  readonly message: string;
  /** Runs a script on the row's host. */
  run(script: string): Promise<void>;
  /** Writes the subject's site, and returns its path. */
  site(declared: Declared): string;
  apply(declared: Declared): Promise<string>;
  /** Runs a `controller` command that must succeed, and returns all its output. */
  controller(...args: readonly string[]): Promise<string>;
}

/** A script, or a function for work that involves the controller or other hosts. */
export type Step = string | ((scene: Scene) => Promise<unknown>);

/** One piece of advice. Scripts run on the host with `sh -e`. */
export interface Row {
  /** The advice in the message. */
  readonly advice: string;
  /** The host of the scripts, if it is not `HOST`. */
  readonly host?: string;
  /** A site to apply first. */
  readonly applied?: Declared;
  /** Puts the host into the state that `site` objects to. */
  readonly provoke?: Step;
  readonly site: Declared;
  /** Returns a `controller` command that gives the advice instead of an apply. `site` is then applied before `provoke`. */
  readonly command?: (run: string, site: string) => readonly string[];
  /** The command takes `site` as an argument, so it is not applied first. */
  readonly isUnapplied?: true;
  /** A part of the message, before any command that it suggests. */
  readonly says: string;
  /** The command that shows the message as a warning. By default, it is the error of an apply. */
  readonly warnsIn?: 'plan' | 'apply';
  /** Does what the message says. `ADVISED` stands for the command in it, and is the default. */
  readonly follow?: Step;
  /** The site with the change that the message asks for. */
  readonly corrected?: Declared;
  /** More refusals that the same command meets, in order, before it succeeds. */
  readonly next?: readonly Refusal[];
  /** Returns the `controller` command that the message suggests instead of the refused one. */
  readonly instead?: (site: string) => readonly string[];
  /** Prints the host's state after the next apply, using only the system's own tools. */
  readonly probe: string;
  /** The probe's output, with each run of whitespace as one space. */
  readonly expected: string;
}

export type Refusal = Pick<Row, 'says' | 'follow' | 'corrected'>;

/** Rows that share a site, so each apply removes what only the previous row declared. */
export interface Subject {
  readonly name: string;
  /** The role that the rows give parameters to. */
  readonly role?: string;
  /** The module that exports `role`, if it is not bundled. */
  readonly module?: string;
  /** More properties of the site, as TypeScript. */
  readonly siteOptions?: string;
  /** Installed without starting them. */
  readonly packages?: readonly string[];
  /** Packages that the role installs itself. */
  readonly cached?: readonly string[];
  readonly prepare?: string | ((host: LabHost, fleet: Fleet) => Promise<unknown>);
  readonly rows: readonly Row[];
}

export const rollback = (run: string): readonly string[] => ['rollback', run, '-y'];

export const HOST = 'h1';
/** A link to a blank disk. */
export const DISK = '/dev/spare';

const camelCase = (name: string): string => name.replace(/-(.)/g, (_, letter) => letter.toUpperCase());

export function siteText(
  { name, role, module = `@rolecall/${role}`, siteOptions = '' }: Subject,
  declared: Declared,
): string {
  const { members, params } = declared instanceof Placed ? declared : new Placed([HOST], declared);
  const text = typeof params === 'string' ? params : JSON.stringify(params);
  const hosts = Object.fromEntries([HOST, ...members].map((host) => [host, { labels: { server: host } }]));
  const use = `role.on(${JSON.stringify(members)}, ${role === undefined ? '{}' : text})`;
  const definition =
    role === undefined
      ? `const role = sdk.defineRole({ name: '${name}', params: sdk.z.object({}), resources: () => [${text}] });`
      : `import { ${camelCase(role)} as role } from '${module}';`;
  return `import * as sdk from '@rolecall/roles';
${definition}

export default sdk.defineSite({
  name: '${name}',
  ...{ hosts: ${JSON.stringify(hosts)} },
  ${siteOptions}
  use: ({ host, secret }) => void ${members.length > 0 ? use : 'role'},
});
`;
}

/** Returns the first command that a message suggests. */
export function commandIn(message: string): string {
  const [, quoted, trailing] =
    /(?:run|disable it with) "([^"]+)"|run(?: there| on (?:the host|a member|another member))?: (.+?)(?: \[\w+\])?$/m.exec(
      message,
    ) ?? [];
  const command = quoted ?? trailing;
  if (command === undefined) throw new Error(`no command to run on the host in:\n${message}`);
  return command;
}
