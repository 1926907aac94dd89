import { existsSync, statSync } from 'node:fs';
import { homedir } from 'node:os';
import { JinjaError } from '../jinja/error.ts';
import { type Dict, textOf } from '../jinja/values.ts';
import { isForeignLookup } from '../lookups.ts';
import { known } from '../modules/values.ts';
import { type LookupCall, lookupVariable } from '../outside-lookups.ts';
import { asConstant, runLocally } from './direct/run-locally.ts';
import { DecryptedText } from './load-project.ts';
import { PasswordLookups } from './password-lookups.ts';
import { hasVault, readProjectFile } from './read-yaml.ts';
import type { Finding } from './report.ts';
import type { TaskNode } from './task-graph.ts';
import { PUBLIC_ENVIRONMENT } from './variable-flow.ts';

const HIDDEN = 'rolecall-hidden-result';

const isOutsideProject = (path: unknown): boolean => /^~\/|^\/(?!playbook\/|roles\/)/.test(String(path));

function fileAt(name: string): unknown {
  const path = name.replace(/^~/, homedir());
  const text = statSync(path, { throwIfNoEntry: false })?.isFile() ? readProjectFile(path).trimEnd() : undefined;
  if (text === undefined || text.startsWith('$ANSIBLE_VAULT'))
    throw new JinjaError('unsupported', `cannot read ${name}`);
  return path.endsWith('.pub') ? text : new DecryptedText(text);
}

/** Runs the lookups that need this machine and have no side effects, and keeps their results for `replayLookup`. */
export class LookupRecorder {
  readonly findings: Finding[] = [];
  readonly #passwords: PasswordLookups;
  readonly #isDirect: boolean;
  readonly #results = new Map<TaskNode, Record<string, readonly unknown[]>>();

  constructor(newPasswords: Map<string, string>, isDirect: boolean) {
    this.#passwords = new PasswordLookups(newPasswords);
    this.#isDirect = isDirect;
  }

  /** Returns true if a plan has the result of a call, although the project's files do not determine it. */
  handles(call: LookupCall): boolean {
    return this.#records(call) || (this.#isDirect && isForeignLookup(call.name));
  }

  /** An imported site would keep a result forever, which is only right for passwords. */
  #records({ name, terms, named }: LookupCall): boolean {
    const isFile = name === 'file' && terms.every(isOutsideProject) && Object.keys(named).length === 0;
    return name === 'password' || (this.#isDirect && (isFile || /^(env|(community\.general\.)?dig)$/.test(name)));
  }

  variablesOf(play: TaskNode): Dict {
    return asConstant(this.#results.get(play) ?? {}) as Dict;
  }

  /** Returns the results, with a placeholder for each secret, or undefined if the call is not one to record. */
  record(call: LookupCall, play: TaskNode): readonly unknown[] | undefined {
    if (!this.#records(call) || hasVault(known([call.terms, call.named]))) return undefined;
    if (JSON.stringify(call).includes(HIDDEN)) return undefined;
    const [results, variable] = [this.#results.get(play) ?? {}, lookupVariable(call)];
    this.#results.set(play, results);
    results[variable] ??= this.#run(call, play);
    return results[variable].map((value) => (hasVault(value) ? HIDDEN : value));
  }

  #run(call: LookupCall, { at, source }: TaskNode): readonly unknown[] {
    const report = (what: string, impact: Finding['impact']) => this.findings.push({ role: 'site', at, what, impact });
    const terms = call.terms.map((term) => textOf(term));
    if (call.name === 'file') return terms.map(fileAt);
    if (call.name === 'env') {
      return terms.map((name) => {
        const value = process.env[name];
        if (value && !PUBLIC_ENVIRONMENT.includes(name)) return new DecryptedText(value);
        return value ?? (call.named.default === undefined ? '' : call.named.default);
      });
    }
    if (call.name === 'password') {
      return terms.map((term) => {
        if (term.startsWith('/roles/')) throw new JinjaError('unsupported', 'the password file is inside a role');
        const { path, password } = this.#passwords.lookUp(
          term.replace(/^\/playbook\//, './'),
          call.named,
          source.folder,
        );
        if (existsSync(path)) report(`the password in ${path} is now a secret`, 'none');
        else report(`a password is newly generated, because ${path} does not exist`, 'password_generated');
        return new DecryptedText(password);
      });
    }
    const { value, error } = runLocally({ lookup: call });
    if (error === undefined) return value as readonly unknown[];
    report(`the \`${call.name}\` lookup failed: ${error}`, 'playbook_differs');
    throw new JinjaError('unsupported', error);
  }
}
