import type { TerraformMachine } from '@rolecall/roles';
import { hashOf } from '../hash.ts';
import { withAttached } from './attached.ts';
import {
  Attributes,
  type Fields,
  type Instance,
  type InstancesByType,
  isFields,
  type SensitivePath,
} from './attributes.ts';
import { isUnsupportedMachine, MACHINES } from './machines.ts';

/** The state format of Terraform 0.12 and later, and of OpenTofu. */
const VERSION = 4;
/** The advice names a separate file, because the shell would truncate terraform.tfstate before Terraform reads it. */
export const PULL = 'run `terraform state pull > hosts.tfstate` in your Terraform directory and use that file';
/** Maximum lengths for a label. */
const MAX_LENGTH = { name: 63, value: 255 };

/** Receives a warning about a tag that cannot become a label, once for each machine that has it. */
type OnOmitted = (warning: string) => void;

/**
 * Returns the file that replaces a state in the bundle. Its name hashes only the extracted machines, so it reveals
 * nothing else. Throws like `machinesOf`.
 */
export function machinesFile(
  state: Uint8Array,
  onOmitted?: OnOmitted,
): { readonly name: string; readonly content: Uint8Array } {
  // Windows PowerShell writes redirected output as UTF-16.
  const isUtf16 = state[0] === 0xff && state[1] === 0xfe;
  const content = Buffer.from(
    JSON.stringify(machinesOf(new TextDecoder(isUtf16 ? 'utf-16le' : 'utf-8').decode(state), onOmitted)),
  );
  return { name: `files/${hashOf(content).slice(0, 32)}/machines.json`, content };
}

/**
 * Extracts the machines from a state file. A state contains passwords and keys in plain text, so only the attributes
 * that `MACHINES` reads are kept. Throws an `Error` whose message is meant to follow the file name.
 */
export function machinesOf(text: string, onOmitted?: OnOmitted): readonly TerraformMachine[] {
  const all = resourcesOf(parse(text));
  const resources = all.filter(({ mode }) => mode === 'managed');
  // Data sources never become hosts, but they can hold a machine's addresses and tags.
  const instancesOf = indexByType(all.flatMap(instancesIn));
  const machines = resources.flatMap(instancesIn).flatMap((instance) => machineOf(instance, instancesOf) ?? []);
  if (machines.length > 0)
    return machines.map((machine) => ({ ...machine, labels: withoutOverlong(machine.labels, onOmitted) }));
  const types = [...new Set(resources.map(({ type }) => String(type)))].slice(0, 10).join(', ');
  const summary = types === '' ? 'has no resources' : `contains no machines, only ${types}`;
  throw new Error(`${summary}. Supported resource types: ${Object.keys(MACHINES).join(', ')}`);
}

function parse(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    throw new Error(`is not a Terraform state file (invalid JSON): ${PULL}`);
  }
}

function resourcesOf(state: unknown): readonly Fields[] {
  if (!isFields(state)) throw new Error(`is not a Terraform state file: ${PULL}`);
  const { version, resources, backend } = state;
  if (isFields(backend)) throw new Error(`only points to a backend (${String(backend.type)}): ${PULL}`);
  if ('encrypted_data' in state) throw new Error(`is encrypted: ${PULL.replace('terraform', 'tofu')}`);
  if ('format_version' in state)
    throw new Error(`is a plan or \`terraform show -json\` output, not a state file: ${PULL}`);
  if (typeof version !== 'number') throw new Error(`is not a Terraform state file: ${PULL}`);
  if (version !== VERSION) throw new Error(`has state version ${version}, expected ${VERSION}: ${PULL}`);
  return Array.isArray(resources) ? resources.filter(isFields) : [];
}

/** An instance with its address in Terraform. */
type AddressedInstance = Instance & Pick<TerraformMachine, 'resource' | 'key'>;

/** Skips deposed instances, which have been replaced and are waiting to be destroyed. */
function instancesIn({ module, type, name, instances }: Fields): readonly AddressedInstance[] {
  const prefix = typeof module === 'string' ? `${module}.` : '';
  const current = Array.isArray(instances) ? instances.filter(isFields).filter(({ deposed }) => !deposed) : [];
  return current.map(({ index_key: key, attributes, sensitive_attributes: sensitive }) => {
    const hasKey = typeof key === 'string' || typeof key === 'number';
    return {
      resource: `${prefix}${type}.${name}${hasKey ? `[${JSON.stringify(key)}]` : ''}`,
      ...(hasKey && { key }),
      type: String(type),
      attributes: new Attributes(attributes, sensitivePaths(sensitive)),
    };
  });
}

function indexByType(instances: readonly Instance[]): InstancesByType {
  const index = new Map<string, readonly Attributes[]>();
  for (const [type, group] of Map.groupBy(instances, (instance) => instance.type)) {
    index.set(
      type,
      group.map(({ attributes }) => attributes),
    );
  }
  return (type) => index.get(type) ?? [];
}

function machineOf(instance: AddressedInstance, instancesOf: InstancesByType): TerraformMachine | undefined {
  const { type, attributes, ...address } = instance;
  // `fromTerraform` reports it, because only the site knows whether `only` excludes this machine.
  if (isUnsupportedMachine(type)) return { ...address, name: '', labels: {}, addresses: {}, unsupported: true };
  const read = Object.hasOwn(MACHINES, type) ? MACHINES[type] : undefined;
  if (read === undefined || attributes.isTrue('template')) return undefined;
  const { labels, addresses, ...names } = read(attributes, instancesOf);
  return {
    ...address,
    ...names,
    labels,
    addresses: withAttached(instance, addresses, instancesOf),
  };
}

/** Parses `sensitive_attributes`. Steps that select an element are dropped, so a path covers all elements. */
function sensitivePaths(paths: unknown): readonly SensitivePath[] {
  if (!Array.isArray(paths)) return [];
  return paths.map((path: unknown) =>
    [path]
      .flat()
      .filter(isFields)
      .flatMap(({ value }) => (typeof value === 'string' ? value : [])),
  );
}

function withoutOverlong(labels: TerraformMachine['labels'], onOmitted?: OnOmitted): TerraformMachine['labels'] {
  const kept = Object.entries(labels).filter(([name, value]) => {
    if (name.length <= MAX_LENGTH.name && value.length <= MAX_LENGTH.value) return true;
    const part = name.length > MAX_LENGTH.name ? 'name' : 'value';
    onOmitted?.(
      `the tag ${JSON.stringify(name)} is not a label, because its ${part} has over ${MAX_LENGTH[part]} characters`,
    );
    return false;
  });
  return Object.fromEntries(kept);
}
