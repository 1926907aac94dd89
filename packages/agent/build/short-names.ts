import { readFile } from 'node:fs/promises';
import { type Plugin, type TransformOptions, transform } from 'esbuild';

/** Generated code and large libraries, whose stack frames nobody reads. */
const MINIFIED_FILES =
  /\/generated\/validators\.js$|\/node_modules\/(yaml|systeminformation|ws|diff|node-pty)\/.*\.js$/;

const MINIFY_OPTIONS: TransformOptions = { minifyIdentifiers: true, minifySyntax: true, target: 'node24' };

const minify = async (path: string): Promise<string> =>
  (await transform(await readFile(path, 'utf8'), MINIFY_OPTIONS)).code;

/** Minifies identifiers in that code. Our own code keeps its names so that stack traces stay readable. */
export const shortNames: Plugin = {
  name: 'short-names',
  setup({ onLoad }) {
    onLoad({ filter: MINIFIED_FILES }, async ({ path }) => ({ contents: await minify(path), loader: 'js' }));
  },
};

/** esbuild names each module's initializer after its path. Its last part is enough for a stack trace. */
export const withShortLabels = (bundle: string): string =>
  bundle.replaceAll(
    /(?<=__(?:esm|commonJS)\(\{")(packages\/\w+\/src|node_modules(?:\/yaml\/browser\/dist)?)\/([^"]+)\.[jt]s(?=")/g,
    '$2',
  );

/** The whole bundle is strict, but esbuild repeats the directive in each module's initializer. */
export const withoutRepeatedDirectives = (bundle: string): string =>
  bundle.replaceAll(/(__(?:esm|commonJS)\(\{"[^"]+"\([\w,]*\)\{)"use strict";/g, '$1');

/** esbuild gives each module its own variable for a built-in, such as `import_node_fs12`. No stack trace shows them. */
export const withShortImports = (bundle: string): string => bundle.replaceAll(/\bimport_(?=node_\w)/g, '');

/** Each module calls the initializers of its imports, such as `init_regular_file()`. Stack traces show their labels instead. */
export function withShortInitializers(bundle: string): string {
  const declared = new Set(bundle.match(/\binit_\w+(?==__esm\()/g));
  // No minified name starts like this.
  const names = new Map([...declared].map((name, index) => [name, `i$$${index.toString(36)}`]));
  return bundle.replaceAll(/\binit_\w+(?=\(\)|=__esm\()/g, (name) => names.get(name) ?? name);
}
