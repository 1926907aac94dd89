// Preloaded by `controller test`, so that tests resolve modules as a site's bundle does.
import { readFileSync } from 'node:fs';
import { registerHooks } from 'node:module';
import { fileURLToPath } from 'node:url';
import { transformSync } from 'esbuild';
import { BUNDLED_PACKAGES } from './bundle/installation.ts';

registerHooks({
  resolve(specifier, context, next) {
    try {
      return next(specifier, context);
    } catch (error) {
      if (BUNDLED_PACKAGES.test(specifier)) return next(specifier, { ...context, parentURL: import.meta.url });
      if (!specifier.startsWith('.') || specifier.endsWith('.ts')) throw error;
      return next(`${specifier.replace(/\.js$/, '')}.ts`, context);
    }
  },
  load(url, context, next) {
    // Node refuses to run TypeScript from node_modules, but roles may be published that way.
    if (!url.includes('/node_modules/') || !url.endsWith('.ts')) return next(url, context);
    const { code } = transformSync(readFileSync(fileURLToPath(url), 'utf8'), { loader: 'ts' });
    return { format: 'module', source: code, shortCircuit: true };
  },
});
