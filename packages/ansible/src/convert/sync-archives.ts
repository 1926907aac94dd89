import { join } from 'node:path';
import { ansiblePython } from '../ansible-python.ts';
import type { SyncSource } from '../host-task/synchronize.ts';
import { JinjaError } from '../jinja/error.ts';
import { runScript } from './own-modules.ts';

const PACK = join(import.meta.dirname, 'pack-source.py');

/** Where Ansible looks for a relative source. `owner` is the directory of the task's role or play. */
interface Origin {
  readonly owner: string;
  readonly playbookDirectory: string;
}

/** The packed sources of `synchronize` tasks, by their names in the site's project/. */
export class SyncArchives {
  readonly all = new Map<string, { readonly src: string; readonly content: Buffer }>();
  readonly #requests = new Set<string>();

  /** @throws JinjaError */
  add({ src: written, options, archive: name }: SyncSource, origin: Origin): void {
    const src = written
      .replace(/^\/roles\/role(?=\/|$)/, () => origin.owner)
      .replace(/^\/playbook(?=\/|$)/, () => origin.playbookDirectory);
    const request = { ...origin, name, src, options };
    if (this.#requests.has(JSON.stringify(request))) return;
    const result = runScript<{ archive: string } | { error: string }>(ansiblePython() ?? 'python3', PACK, request);
    if ('error' in result) throw new JinjaError('unsupported', `cannot send ${src}: ${result.error}`);
    const content = Buffer.from(result.archive, 'base64');
    if (this.all.get(name)?.content.equals(content) === false)
      throw new JinjaError('unsupported', 'another role or play synchronizes other files with the same arguments');
    this.#requests.add(JSON.stringify(request));
    this.all.set(name, { src, content });
  }
}
