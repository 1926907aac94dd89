import { readdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { z } from 'zod';
import type { Server } from '../data-safety/row.ts';
import type { Fleet, FleetOptions } from '../harness/fleet.ts';

export type { Server };

/** The values that the service's own tools report, by name. */
export type Observation = Readonly<Record<string, string>>;

/** Two values of one parameter. Use `code` for a value that is not JSON, and `undefined` to omit it. */
export interface Transition {
  readonly a: unknown;
  readonly b: unknown;
  /** The observations that only this parameter's batch decides. At least one must differ between `a` and `b`. */
  readonly shows: readonly string[];
  /** Parameters of the same batch always change together. Default: a batch of its own. */
  readonly batch?: string;
  /** Set if the old value stays when the parameter is omitted, as a database does. The apply must say so like this. */
  readonly kept?: RegExp;
  /** Set if a rollback cannot restore the value. It must say so like this. */
  readonly notRolledBack?: RegExp;
}

/** A parameter that always has the value `a`, because a change to `b` must be refused. */
export interface Refusal {
  readonly a: unknown;
  readonly b: unknown;
  readonly message: RegExp;
}

interface Outcome {
  readonly exitCode: number;
  readonly output: string;
}

/** The running installation, for a subject's own steps. */
export interface Scenario extends Server {
  /** Applies the current parameters with these values, by path. `undefined` omits one. */
  applyWith(values: Readonly<Record<string, unknown>>): Promise<Outcome & { rollBack(): Promise<Outcome> }>;
}

/**
 * Describes one role to the transition tests. Each file in the subjects directory exports one as `subject`.
 * Parameters are named by their path, such as `settings/maxmemory`.
 */
export interface Subject {
  /** The role's own schema. */
  readonly schema: z.ZodType;
  /** The parameters that every site has. An omitted parameter falls back to its value here. */
  readonly required: Readonly<Record<string, unknown>>;
  readonly transitions: Readonly<Record<string, Transition>>;
  readonly refusals?: Readonly<Record<string, Refusal>>;
  /** The reason that a parameter and its children have no transition. `*` stands for the keys of a table or a list. */
  readonly reasons: Readonly<Record<string, string>>;
  /** The parameter that takes the service's own settings, if there is one. It needs ten transitions. */
  readonly freeForm: string | null;
  /** The host's release, if the default one lacks a package. */
  readonly suite?: FleetOptions['suite'];
  /** Five pairs of parameters that change together, apart from their batches. No parameter may be in two. */
  readonly pairs: readonly (readonly [string, string])[];
  /** Steps that cannot be generated, by title. Each must end with the parameters that it found. */
  readonly scenarios?: Readonly<Record<string, (scenario: Scenario) => Promise<unknown>>>;
  readonly cachedPackages?: readonly string[];
  /** Runs on each new fleet, to add artifacts, secrets and whatever else the host h1 needs. */
  prepare?(fleet: Fleet): Promise<unknown>;
  /** Returns the text of a site for h1. `params` is the source of an object. Use `siteText`. */
  site(params: string, fleet: Fleet): string | Promise<string>;
  /** Installs and starts the service without Rolecall. */
  installByHand(server: Server): Promise<unknown>;
  /** Takes over that installation. Default: applies the site. */
  takeOver?(server: Server): Promise<unknown>;
  /** Applies the site, and returns the output. For a role that needs more than a plain apply. */
  apply?(server: Server): Promise<string>;
  /** Asks the running service. The host's address may appear in the values. */
  observe(server: Server): Promise<Observation>;
  /** Stores one item as a client would. It may reject while the service restarts. */
  write(server: Server, item: number): Promise<unknown>;
  /** Lists the stored items. Omitted if the service stores nothing, and `write` only sends a request. */
  read?(server: Server): Promise<readonly number[]>;
}

const SUBJECTS = join(import.meta.dirname, 'subjects');

export const SUBJECT_NAMES = readdirSync(SUBJECTS)
  .filter((file) => file.endsWith('.ts'))
  .map((file) => basename(file, '.ts'));

export const loadSubject = async (name: string): Promise<Subject> =>
  (await import(join(SUBJECTS, `${name}.ts`))).subject;
