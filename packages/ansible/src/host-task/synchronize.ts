import { createHash } from 'node:crypto';
import { JinjaError } from '../jinja/error.ts';
import { type Dict, isList, omit, textOf } from '../jinja/values.ts';
import { known, yes } from '../modules/values.ts';
import type { Project } from '../project.ts';
import type { Variables } from '../variables.ts';

/** The options of rsync that select files. */
const FILTER = /^--(ex|in)clude[= ]('[^']*'|"[^"\\]*"|[^\s'"\\]+)$/;
/** The options that mean the same if the source is a copy on the host. */
const PORTABLE =
  /^(--(chown|chmod|backup-dir|suffix)=\S+|--no-(motd|owner|group|perms|times|[ogpt])|--(omit-dir-times|delete-excluded|ignore-existing|ignore-times|size-only|update|backup|force|quiet|verbose)|-[Oquv]+)$/;

/** The files that a `synchronize` task sends. They travel in an archive, which keeps modes, owners, times and links. */
export interface SyncSource {
  readonly src: string;
  readonly options: readonly string[];
  /** The archive's name in the site's project/. */
  readonly archive: string;
}

const unsupported = (what: string): JinjaError =>
  new JinjaError('unsupported', `${what} of synchronize is not supported`);

function evaluate(value: unknown, variables: Variables): unknown {
  const result = known(variables.fill(value));
  return result === omit || result === null ? undefined : result;
}

/** @throws JinjaError if rsync on the host would not do the same as rsync over SSH */
export function syncSourceOf(args: Dict, variables: Variables): SyncSource {
  const argument = (name: string) => evaluate(args[name], variables);
  const isOn = (name: string) => yes({ [name]: argument(name) }, name);
  const other = ['rsync_path', 'dest_port'].find((name) => argument(name) !== undefined);
  if (other !== undefined) throw unsupported(`\`${other}\``);
  if (isOn('set_remote_user') === false) throw unsupported('`set_remote_user`');
  if ((argument('mode') ?? 'push') !== 'push') throw unsupported('`mode: pull`');
  const src = textOf(argument('src') ?? '');
  if (/^$|[:$]|(^|\/)\.\.$/.test(src)) throw unsupported(`the source "${src}"`);
  const given = argument('rsync_opts') ?? [];
  const all = isList(given) ? given.map(textOf) : textOf(given).split(',');
  const unknown = all.find((option) => option.includes('$') || !(FILTER.test(option) || PORTABLE.test(option)));
  if (unknown !== undefined) throw unsupported(`the option "${unknown}"`);
  // The module only honours .rsync-filter files together with `delay_updates`.
  const options = [
    ...(isOn('delay_updates') === false ? [] : ['-F']),
    ...(isOn('copy_links') ? ['--copy-links'] : []),
    ...all.filter((option) => FILTER.test(option)),
  ];
  const key = JSON.stringify([args.src, args.dest, src.replace(/^\/roles\/[^/]+/, '/roles/role'), options]);
  return { src, options, archive: `_archives/${createHash('sha256').update(key).digest('hex').slice(0, 16)}.tar.gz` };
}

/** Returns the archive that the conversion has made for a task. run-task.py unpacks it. */
export function syncArchiveOf(
  args: Dict,
  variables: Variables,
  project: Project | undefined,
  user: string | undefined,
): string {
  const { src, archive } = syncSourceOf(args, variables);
  const dest = textOf(evaluate(args.dest, variables) ?? '');
  // Over SSH, these depend on the user that logs in, or on the environment of the other machine.
  const isLoginUser = (variables.get('ansible_ssh_user') ?? variables.get('ansible_user')) === (user ?? 'root');
  if (!/^\/[^:$*?[]*$/.test(isLoginUser ? dest.replace(/^~/, '') : dest))
    throw unsupported(`the destination "${dest}"`);
  const content = project?.archive(archive);
  if (content !== undefined) return content;
  throw new JinjaError('unsupported', `${src} was not packed for synchronize, because the conversion saw other values`);
}
