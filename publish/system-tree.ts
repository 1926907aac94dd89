import { cpSync, mkdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { SERVICE, unitText } from '../packages/cli/src/install/unit.ts';
import { ROOT_DATA } from '../packages/controller/src/store/disk/data-directory.ts';
import { ROOT } from './packages.ts';
import { PROGRAM, PROGRAM_NAMES } from './program.ts';

/** Installation directory of the program. */
const HOME = '/usr/lib/rolecall';

/** Replaces `tree` with the files that the Debian package and the RPM install. */
export function fillSystemTree(tree: string, launcher: readonly string[] = []): void {
  rmSync(tree, { recursive: true, force: true });
  cpSync(PROGRAM, join(tree, HOME), { recursive: true });
  mkdirSync(join(tree, 'usr/bin'));
  const pages = join(tree, 'usr/share/man/man1');
  mkdirSync(pages, { recursive: true });
  for (const name of PROGRAM_NAMES) {
    symlinkSync(`..${HOME.slice('/usr'.length)}/bin/controller`, join(tree, 'usr/bin', name));
    cpSync(join(ROOT, 'packages/controller/man/controller.1'), join(pages, `${name}.1`));
  }
  const program = [...launcher, `${HOME}/lib/node`, `${HOME}/lib/node_modules/@rolecall/controller/bin/controller.js`];
  const units = join(tree, 'usr/lib/systemd/system');
  mkdirSync(units, { recursive: true });
  writeFileSync(join(units, SERVICE), unitText({ program, data: ROOT_DATA }));
}
