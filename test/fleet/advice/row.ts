import type { LabHost } from '../../lab/lab.ts';

/** The parameters of the subject's role, or a list of resources if it has none. Text is TypeScript. */
export type Declared = string | object;

/** One piece of advice. Scripts run on the host with `sh -e`. */
export interface Row {
  /** The advice in the message. */
  readonly advice: string;
  /** A site to apply first. */
  readonly applied?: Declared;
  /** Puts the host into the state that `site` objects to. */
  readonly provoke?: string;
  readonly site: Declared;
  /** Returns a `controller` command that gives the advice instead of an apply. `site` is then applied before `provoke`. */
  readonly command?: (run: string) => readonly string[];
  /** A part of the message, before any command that it suggests. */
  readonly says: string;
  /** The command that shows the message as a warning. By default, it is the error of an apply. */
  readonly warnsIn?: 'plan' | 'apply';
  /** Does what the message says. `ADVISED` stands for the command in it, and is the default. */
  readonly follow?: string;
  /** The site with the change that the message asks for. */
  readonly corrected?: Declared;
  /** Prints the host's state after the next apply, using only the system's own tools. */
  readonly probe: string;
  /** The probe's output, with each run of whitespace as one space. */
  readonly expected: string;
}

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
  readonly prepare?: string | ((host: LabHost) => Promise<unknown>);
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
  const text = typeof declared === 'string' ? declared : JSON.stringify(declared);
  const definition =
    role === undefined
      ? `const role = sdk.defineRole({ name: '${name}', params: sdk.z.object({}), resources: () => [${text}] });`
      : `import { ${camelCase(role)} as role } from '${module}';`;
  return `import * as sdk from '@rolecall/roles';
${definition}

export default sdk.defineSite({
  name: '${name}',
  ...{ hosts: { ${HOST}: {} } },
  ${siteOptions}
  use: ({ secret }) => void role.on(['${HOST}'], ${role === undefined ? '{}' : text}),
});
`;
}

/** Returns the first command that a message suggests. */
export function commandIn(message: string): string {
  const [, quoted, trailing] =
    /(?:run|disable it with) "([^"]+)"|run(?: on the host)?: (.+?)(?: \[\w+\])?$/m.exec(message) ?? [];
  const command = quoted ?? trailing;
  if (command === undefined) throw new Error(`no command to run on the host in:\n${message}`);
  return command;
}
