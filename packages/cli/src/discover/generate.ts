import { isUtf8 } from 'node:buffer';
import type { Collected } from '@rolecall/controller/discovery';
import { type Discovered, DiscoveredResource } from '@rolecall/protocol/discovery';
import { secretsIn } from '@rolecall/protocol/secret-marker';
import { type BundledRole, bundledRoleFor } from './bundled-roles.ts';
import { type Declaration, listSource, quote, roleSource } from './role-source.ts';
import { isPrivateFile, looksSecret } from './secrets.ts';
import { withSpecificKind } from './specific-kinds.ts';

export interface GeneratedSite {
  /** Contents by relative path. */
  readonly files: Map<string, string>;
  /** Values by secret name. */
  readonly secrets: Map<string, string>;
  /** The findings that are not in the site, each with the reason. */
  readonly skipped: Set<string>;
  /** Bundled roles that could manage a package, but would change its hosts. */
  readonly suggestions: Set<string>;
}

interface Entry {
  readonly resource: DiscoveredResource;
  readonly phase: (typeof PHASES)[number];
  readonly hosts: Set<string>;
  /** The role that takes the place of the resource. */
  readonly bundled: BundledRole | undefined;
  isSecret: boolean;
}

/** Roles are split by phase, because a shared file may need a user or a package that differs between hosts. */
const PHASES = ['repositories', 'packages', 'groups', 'users', 'directories', 'files', 'services'] as const;
const PHASE_OF: Partial<Record<DiscoveredResource['call'], Entry['phase']>> = {
  group: 'groups',
  pkg: 'packages',
  user: 'users',
  directory: 'directories',
  service: 'services',
};
const MAX_SECRET_BYTES = 64 * 1024;
const MACHINE_SPECIFIC =
  /^\/etc\/(fstab|crypttab|mdadm|iscsi\/|multipath\/|sysconfig\/network-scripts\/|resolv.conf|netplan\/|network\/interfaces|systemd\/network\/|NetworkManager\/system-connections\/)/;

const contentOf = ({ params }: DiscoveredResource): Buffer => Buffer.from(String(params.content ?? ''), 'base64');

function hasSecretFile({ resources = [], isPrivate }: Discovered): boolean {
  return resources.some(
    (resource) =>
      resource.call === 'file' &&
      contentOf(resource).length > 0 &&
      (isPrivateFile(resource.key, isPrivate ? 0 : Number(resource.params.mode)) ||
        looksSecret(contentOf(resource).toString())),
  );
}

const isPublicKeyring = ({ kind, name }: Discovered): boolean => kind === 'repository' && name.endsWith('.gpg');

function whySkipped(finding: Discovered): string | undefined {
  const { kind, name, resources } = finding;
  if (kind === 'drift') return 'a site already declares it';
  if (resources === undefined) return 'it has to be declared by hand';
  if (MACHINE_SPECIFIC.test(name)) return 'copying it to another host could break its network or disks';
  if (resources.some(({ params }) => looksSecret(`${params.options ?? ''}\n${params.comment ?? ''}`)))
    return 'its options or comment may contain a secret';
  const content = Buffer.concat(resources.map(contentOf));
  if (secretsIn(`${content}${JSON.stringify(resources)}`).length > 0)
    return 'it contains a reference to a stored secret';
  if (isPublicKeyring(finding)) return undefined;
  if (!isUtf8(content) || content.includes(0)) return 'it is binary; use artifact()';
  return content.length > MAX_SECRET_BYTES && hasSecretFile(finding)
    ? 'it may contain a secret, and is too large to store as one'
    : undefined;
}

/** Returns a message for each path that a unit or cron job uses, in the directories that are not scanned. */
function unscannedPaths(finding: Discovered): readonly string[] {
  const { kind, name, resources = [] } = finding;
  const text = Buffer.concat(resources.map(contentOf)).toString();
  const lines =
    kind === 'unit'
      ? text.match(/^(Exec\w+|WorkingDirectory|EnvironmentFile)=(.*\\\n)*.*/gm)
      : kind === 'cron'
        ? text.match(/^[\d*@].*/gm)
        : null;
  const paths = (lines ?? []).join('\n').match(/(?<![\w./])\/(srv|home|root|data|mnt|var\/www)\/[\w./-]+/g) ?? [];
  return paths.map((path) => `${path}: ${name} uses it, but its directory is not scanned`);
}

function entriesOf(hosts: Collected['hosts'], { skipped, suggestions }: GeneratedSite): readonly Entry[] {
  const entries = new Map<string, Entry>();
  for (const [host, findings] of hosts) {
    for (const finding of findings.filter(({ accepted }) => accepted === undefined)) {
      const reason = whySkipped(finding);
      if (reason !== undefined) skipped.add(`${finding.kind} ${finding.name}: ${reason}`);
      for (const message of reason === undefined ? unscannedPaths(finding) : []) skipped.add(message);
      const role = bundledRoleFor(finding, findings);
      const bundled = role?.fits ? role : undefined;
      if (role?.fits === false) suggestions.add(`${role.module} can manage ${finding.name}`);
      for (const resource of reason === undefined ? (finding.resources ?? []) : []) {
        const id = JSON.stringify([resource, bundled?.module]);
        const phase = /^\/etc\/(apt|yum.repos.d)\//.test(resource.key)
          ? 'repositories'
          : (PHASE_OF[resource.call] ?? 'files');
        const entry = entries.get(id) ?? { resource, phase, bundled, hosts: new Set(), isSecret: false };
        entry.isSecret ||= !isPublicKeyring(finding) && hasSecretFile(finding);
        entry.hosts.add(host);
        entries.set(id, entry);
      }
    }
  }
  // Accounts are created in their original order.
  const idOf = ({ params }: DiscoveredResource): string => String(params.uid ?? params.gid ?? '').padStart(10);
  const rank = ({ phase, resource }: Entry): string =>
    `${PHASES.indexOf(phase)}${DiscoveredResource.shape.call.options.indexOf(resource.call)}${idOf(resource)}${resource.key}`;
  return [...entries.values()].sort((a, b) => (rank(a) < rank(b) ? -1 : 1));
}

/** Splits entries into roles with one set of hosts each, in the order in which they must be applied. */
function rolesOf(entries: readonly Entry[]): readonly Entry[][] {
  const roles: { readonly hosts: Set<string>; readonly entries: Entry[] }[] = [];
  const stepOf = ({ phase, resource, hosts, bundled }: Entry): string =>
    `${phase} ${resource.call === 'directory' || bundled ? resource.key : ''} ${[...hosts]}`;
  for (const step of Map.groupBy(entries, stepOf).values()) {
    const hosts = step[0]?.hosts ?? new Set<string>();
    const previous = roles.findLast((role) => [...hosts].some((host) => role.hosts.has(host)));
    const isBundled = (step[0]?.bundled ?? previous?.entries[0]?.bundled) !== undefined;
    if (previous && !isBundled && `${[...previous.hosts]}` === `${[...hosts]}`) previous.entries.push(...step);
    else roles.push({ hosts, entries: step });
  }
  return roles.map((role) => role.entries);
}

const slugOf = (text: string): string =>
  text
    .toLowerCase()
    .match(/[a-z0-9]+/g)
    ?.join('-')
    .slice(0, 40)
    .replace(/-$/, '') ?? 'x';
const camelCase = (slug: string): string => slug.replace(/-(.)/g, (_, letter: string) => letter.toUpperCase());

function unique(name: string, isTaken: (name: string) => boolean): string {
  let candidate = name;
  for (let count = 2; isTaken(candidate); count++) candidate = `${name}-${count}`;
  return candidate;
}

function declare(
  { resource, isSecret }: Entry,
  site: string,
  role: string,
  { files, secrets }: GeneratedSite,
): Declaration {
  const { content, password, ...params } = resource.params;
  if (password === undefined && content === undefined) return resource;
  const bytes = contentOf(resource);
  if (password !== undefined || isSecret) {
    const property = password === undefined ? 'content' : 'password';
    const taken = new Set([...secrets.keys()].map(camelCase));
    const slug = unique(`${property}-${slugOf(resource.key)}`, (name) => taken.has(camelCase(`${site}/${name}`)));
    secrets.set(`${site}/${slug}`, String(password ?? bytes));
    return { ...resource, params, secret: { property, parameter: camelCase(slug), name: `${site}/${slug}` } };
  }
  if (!isUtf8(bytes)) return { ...resource, params: { ...resource.params, encoding: 'base64' } };
  if (bytes.length <= 60) return { ...resource, params: { content: bytes.toString(), ...params } };
  // A flat name keeps a host from choosing where the file is written.
  const flat = resource.key
    .replace(/[^\w.]+/g, '-')
    .slice(-100)
    .replace(/^[-.]+/, '');
  const contentFile = unique(`${role}/${flat}.txt`, (name) => files.has(`roles/${name}`));
  files.set(`roles/${contentFile}`, bytes.toString());
  return { ...resource, params, contentFile };
}

/** Adds the files and secrets of a role. Returns the source of the parameters that the site passes to it. */
function addRole(site: string, name: string, entries: readonly Entry[], result: GeneratedSite): string {
  const declarations = entries.map((entry) =>
    withSpecificKind(declare(entry, site, name, result), contentOf(entry.resource).toString()),
  );
  result.files.set(`roles/${name}.ts`, roleSource(name, camelCase(name), declarations));
  return declarations
    .flatMap(({ secret }) => (secret ? `      ${secret.parameter}: secret(${quote(secret.name)}),\n` : []))
    .join('');
}

/** Turns findings into a site. Resources that several hosts have in common are declared once. */
export function generateSite(site: string, hosts: Collected['hosts']): GeneratedSite {
  const result: GeneratedSite = { files: new Map(), secrets: new Map(), skipped: new Set(), suggestions: new Set() };
  const lastUse = new Map<string, string>();
  const identifiers = new Set<string>();
  let [imports, uses] = ['', ''];
  for (const entries of rolesOf(entriesOf(hosts, result))) {
    const members = [...(entries[0]?.hosts ?? [])];
    const scope = members.length === hosts.size ? 'common' : members.length === 1 ? slugOf(members.join()) : 'shared';
    const name = unique(`${slugOf(site).slice(0, 15).replace(/-$/, '')}-${scope}`, (candidate) =>
      identifiers.has(camelCase(candidate)),
    );
    identifiers.add(camelCase(name));
    const bundled = entries[0]?.bundled;
    const { identifier, module } = bundled ?? { identifier: camelCase(name), module: `./roles/${name}.ts` };
    const params = bundled ? '' : addRole(site, name, entries, result);
    const after = [...new Set(members.flatMap((host) => lastUse.get(host) ?? []))].join(', ');
    for (const host of members) lastUse.set(host, `${identifier}Use`);
    imports += `import { ${identifier} } from '${module}';\n`;
    uses += `    const ${identifier}Use = ${identifier}.on(${listSource(members)}, {${params && `\n${params}    `}}${after && `, { after: [${after}] }`});\n`;
  }
  const body = uses.replace(/const (\w+) = /g, (declaration, name: string) =>
    uses.split(name).length > 2 ? declaration : '',
  );
  result.files.set(
    'site.ts',
    `import { defineSite } from '@rolecall/roles';
${imports}
export default defineSite({
  name: ${quote(site)},
  hosts: {
${[...hosts.keys()].map((host) => `    ${quote(host)}: {},\n`).join('')}  },
  use: (${result.secrets.size > 0 ? '{ secret }' : ''}) => {
${body}  },
});
`,
  );
  return result;
}
