import type { KindPaths } from '@rolecall/protocol';
import { unitPath } from '../host/locations.ts';
import type { ContainerParams } from './resource.ts';
import { environmentPath } from './unit.ts';

/** Returns the values of an option of `run`, which is written as `--name=VALUE`, `--name VALUE` or `-nVALUE`. */
const valuesOf = (options: readonly string[], flag: RegExp): readonly string[] =>
  options.flatMap((option, index) => (flag.test(option) ? option.replace(flag, '') || (options[index + 1] ?? []) : []));

export function containerPaths({ name, volumes = [], options = [] }: ContainerParams): KindPaths {
  const mounts = valuesOf(options, /^--mount(=|$)/).flatMap(
    (mount) => /\b(?:source|src)=([^,]+)/.exec(mount)?.[1] ?? [],
  );
  const sources = [...volumes, ...valuesOf(options, /^(--volume(=|$)|-v[= ]?)/)].map((it) => it.replace(/:.*/, ''));
  return {
    files: [unitPath(`${name}.service`), environmentPath({ name })],
    data: [...sources, ...mounts],
    needs: valuesOf(options, /^--env-file(=|$)/),
  };
}
