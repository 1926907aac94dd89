import { createHash } from 'node:crypto';
import { modulePath } from './module-path.ts';

/** Bundles the program that runs Ansible's processes on a host. Its name changes with its code. */
export async function buildExchangeWorker(): Promise<{ readonly name: string; readonly code: string }> {
  const { build } = await import('esbuild');
  const { outputFiles } = await build({
    entryPoints: [modulePath('../src/exchange/worker/main')],
    bundle: true,
    platform: 'node',
    target: 'node24',
    format: 'cjs',
    minifyWhitespace: true,
    write: false,
    logLevel: 'silent',
  });
  const code = outputFiles[0]?.text ?? '';
  return { name: createHash('sha256').update(code).digest('hex').slice(0, 12), code };
}
