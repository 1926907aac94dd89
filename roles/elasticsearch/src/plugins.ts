import { artifact, command, type Declared, locked, shellScript } from '@rolecall/roles';
import { productOf, variables } from './config.ts';
import type { Params } from './params.ts';
import { ACCOUNT, CONFIG, programsOf } from './paths.ts';

const PLUGINS = shellScript(new URL('./plugins.sh', import.meta.url));
const DOWNLOADS = '/opt/elasticsearch-plugins';

const downloadsOf = ({ plugins }: Params) =>
  Object.entries(plugins).flatMap(([name, plugin]) => (plugin === 'bundled' ? [] : [{ name, ...locked(plugin) }]));

/** Lines for the settings file, so that adding, changing or removing a plugin restarts the server. */
export const pluginComments = (params: Params): string =>
  downloadsOf(params)
    .map(({ name, sha256 }) => `# plugin ${name} ${sha256}\n`)
    .toSorted()
    .join('');

function pluginCommand(name: string, scope: 'add' | 'match', params: Params): Declared {
  const declared = Object.entries(params.plugins).map(
    ([name, plugin]) => `${name}=${plugin === 'bundled' ? plugin : locked(plugin).sha256}`,
  );
  const server = [programsOf(params.server.version), productOf(params).program];
  const script = (task: string) => ['sh', '-c', PLUGINS, 'plugins', task, scope, ...server, ...declared];
  return command(name, {
    argv: script('apply'),
    unless: script('check'),
    environment: { ...variables(params), ACCOUNT, CONFIG, DOWNLOADS },
    onInterrupted: 'rerun',
  });
}

/** Adds missing plugins to the site's version of the server. This does not affect a running server. */
export const newPlugins = (params: Params): readonly Declared[] => [
  ...downloadsOf(params).map(({ name, sha256, url }) =>
    artifact(`${DOWNLOADS}-${name}`, {
      version: sha256,
      sha256,
      url,
      format: 'file',
      as: 'plugin.zip',
      mode: 0o644,
      link: false,
    }),
  ),
  ...(Object.keys(params.plugins).length === 0
    ? []
    : [pluginCommand('install the Elasticsearch plugins', 'add', params)]),
];

/** Also replaces and removes plugins, so the server must restart afterwards. */
export const plugins = (params: Params): readonly Declared[] => [
  ...newPlugins(params),
  pluginCommand('replace or remove outdated Elasticsearch plugins', 'match', params),
];
