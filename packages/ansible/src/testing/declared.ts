import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Json } from '@rolecall/protocol';
import { defineSite } from '@rolecall/roles';
import { evaluate } from '@rolecall/roles/testing';
import { type ImportOptions, importRole } from '../convert/import-role.ts';

const FACTS = {
  hostname: 'web-1',
  os: { id: 'debian', name: 'Debian', version: '12', codename: 'bookworm', architecture: 'x64', machineId: '1' },
};

export interface Resource {
  readonly kind: string;
  readonly key: string;
  // biome-ignore lint/suspicious/noExplicitAny: the parameters depend on the kind
  readonly params: any;
  readonly onlyIf?: readonly string[];
}

/**
 * Converts a role and returns the resources that it declares on one host. `into` must be inside the repository, so that
 * imports resolve.
 */
export const declaredBy = (...args: Conversion): Promise<readonly Resource[]> => answerOf('resources', ...args);

/** Like `declaredBy`, but returns the role's warnings. */
export const warningsOfRole = (...args: Conversion): Promise<readonly string[]> => answerOf('warnings', ...args);

type Conversion = Parameters<typeof answerOf> extends [unknown, ...infer Rest] ? Rest : never;

async function answerOf(
  question: 'resources' | 'warnings',
  from: string,
  name: string,
  into: string,
  vars: Readonly<Record<string, Json>> = {},
  answers: Readonly<Record<string, Json>> = {},
  options: ImportOptions = { withModules: false },
  os: object = {},
): Promise<never> {
  const { variable } = importRole(from, name, into, options);
  const { [variable]: role } = await import(join(into, 'role.ts'));
  const call = evaluate(
    defineSite({ name: 't', hosts: { 'web-1': {} }, use: () => void role.on(['web-1'], { vars }) }),
  );
  const params = call({ call: 'params', use: name, params: { vars } }) as Readonly<Record<string, Json>>;
  const peers = [{ name: 'web-1', address: '10.0.0.1', labels: {}, facts: { ...FACTS, os: { ...FACTS.os, ...os } } }];
  const decided = { answers: { 'web-1': answers } };
  return call({ call: question, use: name, params, peers, record: null, decided, host: 'web-1' }) as never;
}

/** Writes the files of an Ansible role, given as contents by path. */
export function writeFiles(dir: string, files: Readonly<Record<string, string>>): void {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(dir, path)), { recursive: true });
    writeFileSync(join(dir, path), text);
  }
}
