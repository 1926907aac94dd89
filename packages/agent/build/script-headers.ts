import { readFile } from 'node:fs/promises';
import type { Plugin } from 'esbuild';

/** The comment lines below `#!`, as they appear in a string literal. A comment that contains an escape ends the match. */
const HEADER = /(?<=^ {2}"#!\/bin\/sh\\n)(#[^\\"]*\\n)+/gm;

/** Drops the header comments of the kinds' embedded shell scripts, which esbuild cannot minify. */
export const scriptHeaders: Plugin = {
  name: 'script-headers',
  setup({ onLoad }) {
    onLoad({ filter: /\/resources\/src\/generated\/programs\.ts$/ }, async ({ path }) => ({
      contents: (await readFile(path, 'utf8')).replace(HEADER, ''),
      loader: 'ts',
    }));
  },
};
