import { posix } from 'node:path';
import type { KindPaths } from '@rolecall/protocol';
import { parseDocument } from 'yaml';
import type { ComposeParams } from './resource.ts';

const VARIABLE = /\$(?:(\w+)|\{(\w+)(?::?-([^}]*)|:?\?[^}]*)?\})/g;

const field = (value: unknown, name: string): unknown => Object(value)[name];
const entriesIn = (value: unknown, name: string): readonly unknown[] => Object.values(Object(field(value, name)));

/** Compose reports an invalid file when the project is planned. */
function parse(content: string): unknown {
  try {
    return parseDocument(content, { merge: true, uniqueKeys: false }).toJS({ maxAliasCount: 10_000 });
  } catch {
    return undefined;
  }
}

/** Whether the project may mount paths that `composePaths` cannot see, through other files or variables. */
export function hasHiddenMounts({ content = '' }: Partial<ComposeParams>): boolean {
  const file = parse(content);
  const services = entriesIn(file, 'services');
  const volumes = [file, ...services].map((parent) => field(parent, 'volumes'));
  const hasOtherFiles = [field(file, 'include'), ...services.map((service) => field(service, 'extends'))].some(Boolean);
  return hasOtherFiles || /[$~]/.test(JSON.stringify(volumes));
}

/** Reads the host's paths from the Compose file. */
export function composePaths({ content = '', directory = '/', environment = {} }: ComposeParams): KindPaths {
  const file = parse(content);
  const expand = (values: readonly unknown[]): readonly string[] =>
    values
      .filter((value) => typeof value === 'string')
      .map((text) =>
        text.replace(VARIABLE, (all, bare, name, fallback) => environment[bare ?? name] || fallback || all),
      );
  const resolve = (paths: readonly string[]): readonly string[] =>
    paths.filter((path) => !/^[$~]/.test(path)).map((path) => posix.resolve(directory, path));
  const services = entriesIn(file, 'services');
  const volumes = services.flatMap((service) => entriesIn(service, 'volumes'));
  const sources = [
    // Without a colon, it is an anonymous volume.
    ...expand(volumes).flatMap((volume) => /^([^:]*):/.exec(volume)?.[1] ?? []),
    ...expand(entriesIn(file, 'volumes').map((volume) => field(field(volume, 'driver_opts'), 'device'))),
  ];
  const bound = expand(volumes.filter((it) => field(it, 'type') === 'bind').map((volume) => field(volume, 'source')));
  const files = expand([
    ...services
      .flatMap((service) => field(service, 'env_file'))
      .filter((entry) => field(entry, 'required') !== false)
      .map((entry) => field(entry, 'path') ?? entry),
    ...[...entriesIn(file, 'configs'), ...entriesIn(file, 'secrets')].map((entry) => field(entry, 'file')),
  ]);
  return {
    data: [directory, ...resolve([...bound, ...sources.filter((source) => /^[./]/.test(source))])],
    needs: resolve(files),
  };
}
