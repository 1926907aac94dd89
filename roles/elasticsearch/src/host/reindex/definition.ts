import { ProgramError } from '@rolecall/roles/program';
import { escapeName } from '../api/client.ts';
import type { Session } from '../session.ts';
import type { RawJson } from './raw-json.ts';
import { request } from './request.ts';

export interface Definition {
  /** The name of the index itself, also if it was found through an alias. */
  readonly name: string;
  readonly aliases: ReadonlyMap<string, RawJson>;
  readonly mappings: RawJson;
  readonly settings: ReadonlyMap<string, RawJson>;
}

/** Settings that describe one particular index, or that newer indexes do not have. */
const PRIVATE_SETTING =
  /^(archived\.|index\.(uuid|creation_date|provided_name|version\.|history\.uuid|resize\.|shrink\.|routing\.allocation\.initial_recovery|blocks\.|verified_|soft_deletes\.enabled|translog\.retention\.|mapper\.dynamic))/;
const AUTOMATION_SETTING = /^index\.(final_pipeline|lifecycle\.name|plugins\.index_state_management\.[a-z_]*)$/;

export async function readDefinition(session: Session, target: string): Promise<Definition> {
  if (/^[._-]|[*,/? ]/.test(target)) throw new ProgramError(`${target} is not the name of one ordinary index`);
  const [first, ...others] = (await request(session, 'GET', `/${escapeName(target)}?flat_settings=true`)).members;
  if (first === undefined || first[0].startsWith('.') || others.length > 0)
    throw new ProgramError(`${target} is a data stream or an alias of several indexes: name one ordinary index`);
  const [name, index] = first;
  const part = (key: string): RawJson => {
    if (index.members.has(key)) return index.member(key);
    throw new ProgramError(`the cluster did not report the ${key} of ${name}`);
  };
  return { name, aliases: part('aliases').members, mappings: part('mappings'), settings: part('settings').members };
}

export async function checkCopyable(session: Session, { name, mappings, settings }: Definition): Promise<void> {
  const status = await session.client.table(`/_cat/indices/${escapeName(name)}?h=status`, { timeoutMs: 300_000 });
  if (status.flat().includes('close'))
    throw new ProgramError(`${name} is closed. Open it first with POST /${name}/_open, or delete it`);
  if (mappings.members.has('_source'))
    throw new ProgramError(
      `${name} does not store its documents in full, so a copy would lose fields: rebuild it from your application's data`,
    );
  if ([...settings.keys()].some((key) => AUTOMATION_SETTING.test(key)))
    throw new ProgramError(
      `${name} has a final pipeline or a lifecycle policy, which would also act on the copy: remove that setting first`,
    );
}

export const hasBlock = ({ settings }: Definition): boolean =>
  [...settings].some(([key, value]) => key.startsWith('index.blocks.') && value.toString() === '"true"');

/** Returns the body of the request that creates an empty copy. */
export const copyOf = ({ mappings, settings }: Definition): object => ({
  mappings,
  settings: Object.fromEntries([...settings].filter(([key]) => !PRIVATE_SETTING.test(key))),
});
