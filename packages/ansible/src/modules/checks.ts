import { JinjaError } from '../jinja/error.ts';
import { isDict, isList } from '../jinja/values.ts';
import type { Module } from './module.ts';
import type { ModuleParams } from './values.ts';

const hasGap = (value: unknown): boolean =>
  value === undefined || ((isList(value) || isDict(value)) && Object.values(value).some(hasGap));

/** Returns true for a symbolic mode with `=` whose result depends on the file's present mode, such as `o=`. */
export function isPartialMode({ mode, state, recurse }: ModuleParams): boolean {
  if (typeof mode !== 'string' || !/^[ugoa]*[-+=][-+=,ugoarwxXst]*$/.test(mode) || !mode.includes('=')) return false;
  const isComplete = mode.includes('a') || [...'ugo'].every((who) => new RegExp(`${who}[ugo]*=`).test(mode));
  const mayBeFile = state !== 'directory' || Boolean(recurse);
  return !isComplete || /[-+]|=[ugo]/.test(mode) || (mode.includes('X') && mayBeFile);
}

const BOOLEAN_PARAMETERS =
  /^(append|create|create_?home|daemon.re(load|exec)|enabled|follow|force|install_recommends|masked|recurse|remote_src|remove|system)$/;
const BOOLEAN_WORDS = /^\s*(y|yes|on|1|1\.0|true|t|n|no|off|0|0\.0|false|f|)\s*$/i;

/** @throws JinjaError if an argument is a missing attribute, an invalid boolean, or a mode that no resource can express */
export function checkArguments(name: string, module: Module, given: ModuleParams, options: ModuleParams): void {
  const [missing] = Object.entries({ ...given, ...options }).find(([, value]) => hasGap(value)) ?? [];
  if (missing !== undefined)
    throw new JinjaError('undefined', `\`${missing}\` of "${name}" reads an attribute that is undefined`);
  for (const [parameter, value] of Object.entries(given))
    if (BOOLEAN_PARAMETERS.test(parameter) && typeof value === 'string' && !BOOLEAN_WORDS.test(value))
      throw new JinjaError('value', `\`${parameter}\` of "${name}" is not a valid boolean: use true or false`);
  if (module.accepts.includes('mode') && isPartialMode(given))
    throw new JinjaError('unsupported', `mode ${given.mode} depends on the file's current mode: use an octal mode`);
}
