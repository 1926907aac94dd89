import type { Applied } from '../engine.ts';
import { JinjaError } from '../error.ts';
import { type Dict, itemsOf, textOf } from '../values.ts';

/** Splits like Python's `urlsplit`, which leaves the parts as they are. `URL` would normalize them. */
function urlParts(url: string): Dict {
  const [, scheme = '', netloc = '', path = '', query = '', fragment = ''] =
    /^(?:([a-z][a-z\d+.-]*):)?(?:\/\/([^/?#]*))?([^?#]*)(?:\?([^#]*))?(?:#(.*))?$/is.exec(url) ?? [];
  const [, username = null, password = null, bracketed, plain, port] =
    /^(?:([^:]*)(?::(.*))?@)?(?:\[(.*)\]|([^:]*))(?::(.*))?$/s.exec(netloc) ?? [];
  if (port && !(/^\d+$/.test(port) && Number(port) < 65536)) throw new JinjaError('value', `invalid port ${port}`);
  const hostname = (bracketed ?? plain)?.toLowerCase() || null;
  return {
    ...{ fragment, hostname, netloc, password, path },
    ...{ port: port ? Number(port) : null, query, scheme: scheme.toLowerCase(), username },
  };
}

function commonPath(paths: readonly string[]): string {
  const roots = new Set(paths.map((path) => (path.startsWith('/') ? '/' : '')));
  if (roots.size !== 1) throw new JinjaError('value', 'commonpath needs paths that are all absolute or all relative');
  const [first = [], ...others] = paths.map((path) => path.split('/').filter((part) => part !== '' && part !== '.'));
  const end = first.findIndex((part, i) => others.some((other) => other[i] !== part));
  return `${[...roots][0]}${(end === -1 ? first : first.slice(0, end)).join('/')}`;
}

function splitDrive(path: string): readonly [drive: string, rest: string] {
  const drive = /^(.:|[\\/]{2}[^\\/]+[\\/][^\\/]+)?/.exec(path)?.[0] ?? '';
  return [drive, path.slice(drive.length)];
}

export const locationFilters: Readonly<Record<string, Applied>> = {
  urlsplit: (value, [part = ''], named) => {
    const [parts, name] = [urlParts(textOf(value)), textOf(named.query ?? part)];
    if (name !== '' && !Object.hasOwn(parts, name))
      throw new JinjaError('value', `urlsplit: unknown URL component: ${name}`);
    return name === '' ? parts : parts[name];
  },
  expanduser: (value) => {
    if (!textOf(value).startsWith('~')) return value;
    throw new JinjaError('unsupported', 'expanduser needs the machine that runs Ansible: replace ~ with a path');
  },
  commonpath: (value) => commonPath(itemsOf(value).map(textOf)),
  win_splitdrive: (value) => splitDrive(textOf(value)),
  win_basename: (value) => splitDrive(textOf(value))[1].replace(/^.*[\\/]/, ''),
  win_dirname: (value) => {
    const [drive, rest] = splitDrive(textOf(value));
    const head = rest.replace(/[^\\/]*$/, '');
    return `${drive}${head.replace(/[\\/]+$/, '') || head}`;
  },
};
