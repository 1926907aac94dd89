import { ProgramError } from '@rolecall/roles/program';
import {
  type Decoded,
  type Decoder,
  decodeJson,
  field,
  flag,
  integer,
  mapOrEmpty,
  optional,
  shape,
  text,
} from '../api/decode.ts';
import { Registration } from './registration.ts';

/** `local` is the directory of a repository whose contents travel through the controller. */
const Declared: Decoder<Registration & { readonly local: string | undefined }> = (value, at) => ({
  ...Registration(value, at),
  local: field('local', optional(text))(value, at),
});

const Options = shape({
  repositories: mapOrEmpty(Declared),
  to: optional(text),
  keep: optional(integer),
  file: optional(text),
  skipClosed: optional(flag),
  takeOver: optional(flag),
});

/** The argument of a task, as `snapshotTask` writes it. */
export type Options = Decoded<typeof Options>;

export const parseOptions = (argument = '{}'): Options => decodeJson(argument, Options, "the task's argument");

export function backupFile({ file }: Options): string {
  if (file === undefined) throw new ProgramError('this task needs the option "file"');
  return file;
}
