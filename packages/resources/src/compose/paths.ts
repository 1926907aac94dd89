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

/** Reads the host's paths from the Compose file. It cannot see included files, or variables that `.env` sets. */
export function composePaths({ content = '', directory = '/', environment = {} }: ComposeParams): KindPaths {
  const file = parse(content);
  const expand = (values: readonly unknown[]): readonly string[] =>
    values
      .filter((value) => typeof value === 'string')
      .map((text) =>
        text.replace(VARIABLE, (all, bare, name, fallback) => environment[bare ?? name] || fallback || all),
      );
  const resolve = (paths: readonly string[]): readonly string[] =>
    paths.filter((path) => !path.startsWith('$')).map((path) => posix.resolve(directory, path));
  const services = entriesIn(file, 'services');
  const volumes = services.flatMap((service) => entriesIn(service, 'volumes'));
  const sources = [
    // Without a colon, it is an anonymous volume.
    ...expand(volumes).flatMap((volume) => /^([^:]*):/.exec(volume)?.[1] ?? []),
    ...expand(volumes.map((volume) => field(volume, 'source'))),
    ...expand(entriesIn(file, 'volumes').map((volume) => field(field(volume, 'driver_opts'), 'device'))),
  ];
  const files = expand([
    ...services
      .flatMap((service) => field(service, 'env_file'))
      .filter((entry) => field(entry, 'required') !== false)
      .map((entry) => field(entry, 'path') ?? entry),
    ...[...entriesIn(file, 'configs'), ...entriesIn(file, 'secrets')].map((entry) => field(entry, 'file')),
  ]);
  return { data: [directory, ...resolve(sources.filter((source) => /^[./]/.test(source)))], needs: resolve(files) };
}
