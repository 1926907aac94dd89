import { anything, type Decoder, isObject, mapOrEmpty, shape, text } from '../api/decode.ts';
import { canonicalJson } from './canonical-json.ts';

/** A repository as the server stores it: its settings have dotted names, and strings as values. */
export interface Registration {
  readonly type: string;
  readonly settings: Readonly<Record<string, unknown>>;
}

const flatten = ([name, value]: readonly [string, unknown]): readonly (readonly [string, unknown])[] =>
  isObject(value)
    ? Object.entries(value).flatMap(([key, inner]) => flatten([`${name}.${key}`, inner]))
    : [[name, typeof value === 'object' ? value : String(value)]];

export const Registration: Decoder<Registration> = shape<Registration>({
  type: text,
  settings: (value, at) => Object.fromEntries([...mapOrEmpty(anything)(value, at)].flatMap(flatten)),
});

export const isRegisteredAs = (declared: Registration, found: Registration | undefined): boolean =>
  found?.type === declared.type && canonicalJson(found.settings) === canonicalJson(declared.settings);

export const isWritable = ({ type, settings }: Registration): boolean => type !== 'url' && settings.readonly !== 'true';

export const withoutSecrets = ({ type, settings }: Registration): Registration => ({
  type,
  settings: Object.fromEntries(
    Object.entries(settings).filter(([name]) => !/secret|access_key|password|token|credential/.test(name)),
  ),
});

export const adviceFor = ({ type, settings }: Registration): string =>
  type === 'fs'
    ? `Every node needs the same shared file system at ${settings.location}, listed in path.repo, and the server's user must have the same ID on all of them`
    : 'Every node needs the module, the credentials and network access for this repository';
