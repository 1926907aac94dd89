import { spawnSync } from 'node:child_process';
import { globSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { Define } from '../define.ts';
import { refreshEditorConfig } from '../editor-config.ts';
import { EXIT } from '../exit.ts';

/** `controller test [PATH…]`: runs unit tests with Node's test runner. It needs no controller and no hosts. */
export const define: Define = (command) => {
  command
    .argument('[paths...]', 'test files, or directories to search for *.test.ts (default: the current directory)')
    .action((paths: readonly string[]) => {
      const files = (paths.length === 0 ? ['.'] : paths).flatMap(testFiles);
      const hooks = import.meta.resolve('@rolecall/compiler/test-hooks');
      const { status, error } = spawnSync(process.execPath, ['--import', hooks, '--test', '--', ...files], {
        stdio: 'inherit',
      });
      if (error !== undefined) throw error;
      process.exitCode = status === 0 ? EXIT.fine : EXIT.refused;
    });
};

/** Node's runner would succeed if it found no tests. */
function testFiles(path: string): readonly string[] {
  const stats = statSync(path, { throwIfNoEntry: false });
  if (stats === undefined) throw new ControllerError('usage', `${path} does not exist`);
  if (!stats.isDirectory()) return [path];
  refreshEditorConfig(join(path, 'site.ts'));
  const found = globSync('**/*.test.ts', { cwd: path, exclude: ['**/node_modules'] }).sort();
  if (found.length === 0) throw new ControllerError('usage', `no *.test.ts files found in ${path}`);
  return found.map((file) => join(path, file));
}
