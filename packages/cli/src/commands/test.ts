import { globSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { run } from 'node:test';
import { spec } from 'node:test/reporters';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { Define } from '../define.ts';
import { refreshEditorConfig } from '../editor-config.ts';
import { EXIT } from '../exit.ts';

/** `controller test [PATH…]`: runs unit tests with Node's test runner. It needs no controller and no hosts. */
export const define: Define = (command, context) => {
  command
    .argument('[paths...]', 'test files, or directories to search for *.test.ts (default: the current directory)')
    .action(async (paths: readonly string[]) => {
      const files = (paths.length === 0 ? ['.'] : paths).flatMap(testFiles).map((file) => resolve(file));
      const hooks = import.meta.resolve('@rolecall/compiler/test-hooks');
      // `node --test` would treat the paths as patterns, and skip a file whose path has brackets.
      const events = run({ files, execArgv: ['--import', hooks], concurrency: true });
      const empty: string[] = [];
      let hasFailed = false;
      // The runner reports a file without tests as one test with the file's name.
      events.on('test:pass', ({ name, file }) => resolve(name) === file && empty.push(name));
      events.on('test:summary', ({ success }) => {
        hasFailed ||= !success;
      });
      await pipeline(events, new spec(), async (lines: AsyncIterable<Buffer>) => {
        for await (const line of lines) context.stdout.write(String(line));
      });
      if (empty.length > 0) throw new ControllerError('usage', `no tests found in ${empty.join(', ')}`);
      process.exitCode = hasFailed ? EXIT.refused : EXIT.success;
    });
};

/** Node's runner would succeed if it found no tests. */
function testFiles(path: string): readonly string[] {
  const stats = statSync(path, { throwIfNoEntry: false });
  if (stats === undefined) throw new ControllerError('usage', `${path} does not exist`);
  if (!stats.isDirectory()) return [path];
  refreshEditorConfig(join(path, 'site.ts'));
  const found = globSync('**/*.test.{ts,mts,js,mjs}', { cwd: path, exclude: ['**/node_modules'] }).sort();
  if (found.length === 0) throw new ControllerError('usage', `no *.test.ts files found in ${path}`);
  return found.map((file) => join(path, file));
}
