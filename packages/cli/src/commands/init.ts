import { cpSync, existsSync, mkdirSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { quoteIfNeeded } from '@rolecall/protocol/shell-quote';
import type { Define } from '../define.ts';
import { GENERATED_CONFIG, refreshEditorConfig } from '../editor-config.ts';
import { pasteable } from '../hints/pasteable.ts';

/** A minimal example site, and an example role. */
const TEMPLATE = join(import.meta.dirname, '../../templates/site');

const PROJECT_FILES = {
  'package.json': { private: true, type: 'module', scripts: { test: 'controller test' } },
  'tsconfig.json': { extends: GENERATED_CONFIG },
};

/**
 * `controller init DIR`: creates an example site in a TypeScript project that colleagues can share. Editors check it
 * the way the controller does.
 */
export const define: Define = (command, context) => {
  command.argument('<directory>').action((dir: string) => {
    const site = join(dir, 'site.ts');
    if (existsSync(site)) {
      throw new ControllerError('exists', `${site} already exists`, { hint: 'choose a different directory' });
    }
    if (statSync(dir, { throwIfNoEntry: false })?.isDirectory() === false)
      throw new ControllerError('exists', `${dir} is not a directory`);
    mkdirSync(dir, { recursive: true });
    // The directory may already exist. Do not overwrite anything in it.
    cpSync(TEMPLATE, dir, { recursive: true, force: false });
    for (const [name, content] of Object.entries(PROJECT_FILES)) {
      const file = join(dir, name);
      if (existsSync(file)) context.stderr.write(`kept ${file}; make sure that it has ${JSON.stringify(content)}\n`);
      else writeFileSync(file, `${JSON.stringify(content, null, 2)}\n`);
    }
    if (!existsSync(join(dir, '.gitignore'))) writeFileSync(join(dir, '.gitignore'), 'node_modules\n');
    refreshEditorConfig(site);
    context.stdout.write(pasteable(`created ${site}; next: controller validate ${quoteIfNeeded(site)}\n`));
  });
};
