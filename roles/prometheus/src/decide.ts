import { type Answered, type Answers, argsIn, flagIn, type Host, type RawAnswers, refuse } from '@rolecall/roles';
import { settingsFor } from './flags.ts';
import type { Params } from './params.ts';
import { CONFIG, DEFAULTS, OWN_UNIT } from './paths.ts';
import { type Found, MARK, readFound, refuseDropping } from './take-over.ts';
import { targetsByJob } from './targets.ts';

/** An existing configuration file. */
interface Config {
  readonly ours: boolean;
  /** Whether the file is unreadable by other users. */
  readonly closed: boolean;
}

/**
 * Inspects an existing configuration. The role's own file may be truncated in the response, but its first line
 * identifies it.
 */
function readConfig(host: string, { content, mode, size }: RawAnswers['file']): Config {
  const ours = content.startsWith(MARK);
  if (!ours && new TextEncoder().encode(content).length < size) {
    refuse(
      `${CONFIG} on ${host} was written by hand and is too long to check: move it away once the site has its contents`,
    );
  }
  return { ours, closed: (mode & 0o004) === 0 };
}

/** An `ExecStart` line that differs from the one in Debian's unit. */
export interface CustomExecStart {
  readonly path: string;
  readonly line: string;
}

/** Finds a custom `ExecStart` line in the output of `grep -H`. */
export function readStart({ stdout }: RawAnswers['command']): CustomExecStart | undefined {
  const lines = [...stdout.matchAll(/^([^:\n]+):(ExecStart=.*)$/gm)].map(([, path = '', line = '']) => ({
    path,
    line,
  }));
  return lines.find(({ line }) => !/^ExecStart=\/usr\/bin\/prometheus \$\{?ARGS\}?\s*$/.test(line));
}

/** Existing state on the hosts, whether or not this role created it. */
export interface Observed {
  readonly settings: Answers<RawAnswers['file']>;
  readonly config: Answers<RawAnswers['file']>;
  readonly start: Answers<CustomExecStart>;
  /** Set if the configuration is still the package default, and so is safe to replace. */
  readonly shipped: Answers<true>;
}

/** The parts of a host's desired state that depend on its existing files. */
export interface Settled {
  readonly settings: string;
  /** Whether to keep the configuration unreadable by other users. */
  readonly closed: boolean;
}
export interface Decision {
  readonly hosts: Readonly<Record<string, Settled>>;
}

const valueIn = <T>(answer: Answered<T> | undefined): T | undefined =>
  answer?.is === 'value' ? answer.value : undefined;

/**
 * Throws if Prometheus uses a custom command or configuration path, because it would ignore the files this role writes.
 */
function refuseOtherStart(host: string, start: CustomExecStart | undefined, args: readonly string[]): void {
  if (start !== undefined) {
    // A whole unit is invalid without ExecStart. The apply would not restart a server whose flags are already in place.
    const removal = start.path === OWN_UNIT ? 'delete that unit' : 'remove its ExecStart lines';
    refuse(
      `${start.path} on ${host} overrides how Prometheus starts, but this role uses the unit from Debian's package: ` +
        `move its flags to ARGS in ${DEFAULTS}, make prometheus the owner of its data, ${removal}, ` +
        'and run "systemctl stop prometheus && systemctl daemon-reload" on the host',
    );
  }
  const config = flagIn(args, 'config.file') ?? CONFIG;
  if (config !== CONFIG) {
    refuse(
      `Prometheus on ${host} reads ${config}, but this role writes ${CONFIG}: move the file there, remove --config.file from ${DEFAULTS}, and run "systemctl restart prometheus" on the host`,
    );
  }
}

const declaredContents = ({ scrape, jobs, settings, alertmanagers }: Params): Found => ({
  jobs: ['prometheus', ...targetsByJob(scrape).keys(), ...jobs.map(({ job_name }) => job_name)],
  sections: [
    ...Object.keys(settings),
    ...Object.keys((settings.global as object | undefined) ?? {}).map((name) => `global.${name}`),
    ...(alertmanagers.length > 0 ? ['alerting'] : []),
  ],
});

/**
 * Merges each host's existing settings with the site's parameters.
 * @throws RoleError `bad_params` if existing configuration or data would be lost
 */
export function decide({
  params,
  peers,
  answers,
}: {
  readonly params: Params;
  readonly peers: readonly Host[];
  readonly answers: Observed;
}): Decision {
  const settle = (host: string): Settled => {
    const settings = valueIn(answers.settings[host])?.content ?? '';
    const file = valueIn(answers.config[host]);
    const config = file && readConfig(host, file);
    refuseOtherStart(host, valueIn(answers.start[host]), argsIn(settings));
    if (file !== undefined && config?.ours === false && !valueIn(answers.shipped[host])) {
      refuseDropping(host, CONFIG, readFound(file.content), declaredContents(params));
    }
    return {
      settings: settingsFor({ host, settings, ours: config?.ours !== false }, params),
      closed: config?.closed === true,
    };
  };
  const responded = peers.filter(({ name }) => answers.settings?.[name] !== undefined);
  return { hosts: Object.fromEntries(responded.map(({ name }) => [name, settle(name)])) };
}
