import { appendFileSync } from 'node:fs';
import { extname, join } from 'node:path';
import type { JsonObject } from '@rolecall/protocol';
import { ansiblePython } from '../../ansible-python.ts';
import { runScript } from '../own-modules.ts';
import { PUBLIC_ENVIRONMENT } from '../variable-flow.ts';

const SCRIPT = join(import.meta.dirname, 'answer-calls.py');
const PROGRAM = join(import.meta.dirname, `answer-calls-main${extname(import.meta.filename)}`);

/** The directories in which Ansible looks for a playbook's plugins, and they for files. */
export interface PluginPlaces {
  readonly project: string;
  /** By the name of the role or play. */
  readonly owners: Readonly<Record<string, { readonly playbook: string; readonly role?: string }>>;
}

export interface KnownHost {
  readonly name: string;
  readonly address: string;
  readonly facts: JsonObject;
}

/**
 * Evaluates a converted playbook for each host, and has the user's Ansible run the filters and lookups that we lack.
 * The answers are added to `site`, because a plan is evaluated on the controller, which has no Ansible.
 * @param hooks the URL of a module that lets the site import Rolecall's packages
 * @throws UnreadableFile
 */
export function answerCalls(site: string, places: PluginPlaces, hosts: readonly KnownHost[], hooks: string): void {
  const command = [process.execPath, '--import', hooks, PROGRAM, site];
  const input = { ...places, hosts, command, environment: PUBLIC_ENVIRONMENT };
  const answers = runScript<Record<string, string>>(ansiblePython() ?? 'python3', SCRIPT, input);
  // At the end, so that the other lines keep their numbers.
  appendFileSync(
    site,
    `
import { useAnswers } from '@rolecall/ansible';
const ansibleAnswers: Record<string, string> = ${JSON.stringify(answers, null, 2)};
useAnswers((key) => ansibleAnswers[key]);
`,
  );
}
