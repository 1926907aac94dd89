import { readFileSync } from 'node:fs';
import { HostName, type Source } from '@rolecall/protocol';
import { RoleError } from './error.ts';
import { placeOf } from './place.ts';
import type { HostInput } from './site.ts';

/** A machine in a Terraform or OpenTofu state. These are the only fields that leave the operator's computer. */
export interface TerraformMachine {
  /** Resource address, e.g. `aws_instance.db[0]` or `module.eu.hcloud_server.db["a"]`. */
  readonly resource: string;
  /** Instance key from `count` or `for_each`. */
  readonly key?: string | number;
  /** The provider's name for the machine, or its hostname. Empty if neither is known. */
  readonly name: string;
  /** Hostname at first boot, if the provider sets it separately from the name. */
  readonly hostname?: string;
  /** Tags, or the provider's equivalent. */
  readonly labels: Readonly<Record<string, string>>;
  readonly addresses: { readonly private?: string; readonly public?: string };
  /** Set if the resource is a machine whose attributes Rolecall cannot read. */
  readonly unsupported?: true;
}

/** Options for {@link fromTerraform}. */
export interface TerraformOptions {
  /** Restricts the result to these Terraform addresses: instances, whole resources or whole modules. */
  readonly only?: string | readonly string[];
  /** Returns the host name for a machine. Defaults to the machine's name. */
  readonly name?: (machine: TerraformMachine) => string | undefined;
  /** Labels added to every host, on top of its tags. */
  readonly labels?: Readonly<Record<string, string>>;
}

/**
 * Converts the machines in a Terraform state to site hosts. The path must be a string literal, relative to the calling
 * module. The state is read at bundle time, and only the fields of `TerraformMachine` are bundled.
 *
 * @example
 *   defineSite({ name: 'shop', hosts: fromTerraform('terraform.tfstate'), use: () => {} })
 */
export function fromTerraform(
  state: string | URL,
  options: TerraformOptions = {},
): Readonly<Record<string, HostInput>> {
  const at = placeOf(fromTerraform);
  const found = new Map<string, TerraformMachine>();
  for (const machine of selectMachines(machinesIn(state, at), options.only, at)) {
    if (machine.unsupported) {
      const advice = 'select the other machines with `only`, and list this one in `hosts` if the site needs it';
      throw terraformError(`${machine.resource} is a machine of an unsupported type: ${advice}`, at);
    }
    const name = hostName(machine, options.name, at);
    const other = found.get(name);
    if (other !== undefined) throw terraformError(duplicateNameMessage(name, other, machine), at);
    found.set(name, machine);
  }
  return Object.fromEntries([...found].map(([name, machine]) => [name, hostOf(machine, options.labels)]));
}

/**
 * Prefers the private address. The public one is recorded explicitly, because the machine itself often does not know
 * it.
 */
function hostOf({ labels, addresses }: TerraformMachine, extraLabels: TerraformOptions['labels']): HostInput {
  const address = addresses.private ?? addresses.public;
  return {
    labels: { ...labels, ...extraLabels },
    ...(address === undefined ? {} : { address }),
    ...(addresses.public === undefined ? {} : { addresses: { public: addresses.public } }),
  };
}

function machinesIn(state: string | URL, at: Source): readonly TerraformMachine[] {
  if (typeof state === 'string') {
    throw terraformError(
      "the state is read when the site is bundled, so pass the file name as a literal: `fromTerraform('FILE')`",
      at,
    );
  }
  return JSON.parse(readFileSync(state, 'utf8')) as readonly TerraformMachine[];
}

function selectMachines(
  machines: readonly TerraformMachine[],
  only: TerraformOptions['only'],
  at: Source,
): readonly TerraformMachine[] {
  if (only === undefined) return machines;
  const addresses = typeof only === 'string' ? [only] : only;
  const missing = addresses.find((address) => !machines.some(({ resource }) => isWithin(resource, address)));
  if (missing === undefined) {
    return machines.filter(({ resource }) => addresses.some((address) => isWithin(resource, address)));
  }
  const known = [...new Set(machines.map(({ resource }) => resource.replace(/\[[^[\]]*\]$/, '')))].join(', ');
  throw terraformError(`no machine in the state matches ${missing}; available: ${known}`, at);
}

/** Returns true if `resource` is at or below `address`. */
const isWithin = (resource: string, address: string): boolean =>
  resource === address || resource.startsWith(`${address}[`) || resource.startsWith(`${address}.`);

/** Derives the host name as enrollment does: the first label, in lower case. */
function hostName(machine: TerraformMachine, nameOf: TerraformOptions['name'], at: Source): string {
  const rawName = nameOf === undefined ? machine.name : nameOf(machine);
  const known = HostName.safeParse(rawName?.split('.')[0]?.toLowerCase());
  if (known.success) return known.data;
  const problem = !rawName ? 'has no name' : `is called "${rawName}", which is not a valid host name`;
  throw terraformError(`${machine.resource} ${problem}: set one with \`{ name: ({ resource, key }) => … }\``, at);
}

const duplicateNameMessage = (name: string, first: TerraformMachine, other: TerraformMachine): string =>
  `${first.resource} and ${other.resource} are both called ${name}: give them unique names with ` +
  "`{ name: ({ name, key }) => name + '-' + key }`";

const terraformError = (message: string, at: Source) => new RoleError('bad_site', `fromTerraform: ${message}`, { at });
