import { RoleError } from '@rolecall/roles';
import { placeOf } from '@rolecall/roles/declare';
import { JinjaError } from './jinja/error.ts';
import { textOf } from './jinja/values.ts';

/** A template tag that formats values the way Ansible does: text`${vars.dir}/conf.d` */
export function text(parts: TemplateStringsArray, ...values: readonly unknown[]): string {
  try {
    if (values.includes(undefined)) throw new JinjaError('undefined', 'an attribute in this text is undefined');
    return parts.reduce((result, part, i) => result + (values[i - 1] === null ? '' : textOf(values[i - 1])) + part);
  } catch (error) {
    if (!(error instanceof JinjaError)) throw error;
    throw new RoleError('bad_params', error.message, { at: placeOf(text), cause: error });
  }
}
