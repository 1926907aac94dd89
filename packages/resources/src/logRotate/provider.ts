import { type DiagnosticText, diagnostic } from '@rolecall/protocol/diagnostic';
import { ResourceError } from '../contract/error.ts';
import type { Host } from '../contract/host.ts';
import type { Provider } from '../contract/provider.ts';
import { CHECK_RULES } from '../generated/programs.ts';
import { logRotatePath } from '../host/locations.ts';
import { type OwnFileState, ownFile, requireValidator } from '../host/own-file.ts';
import { modeText } from '../host/paths.ts';
import { MAIN_CONFIG } from './config.ts';
import { findDuplicates, findOverridden } from './duplicates.ts';
import type { LogRotateParams } from './resource.ts';

const when = (condition: unknown, ...lines: readonly string[]): readonly string[] => (condition ? lines : []);

function directivesOf(params: LogRotateParams): readonly string[] {
  const { every, keep, size, compress, copyTruncate, create, runAs, afterwards = [] } = params;
  return [
    every,
    `rotate ${keep}`,
    'missingok',
    'notifempty',
    ...when(size, `maxsize ${size}`),
    ...(compress ? ['compress', 'delaycompress'] : ['nocompress']),
    ...when(copyTruncate, 'copytruncate'),
    ...(create === undefined ? [] : [`create ${modeText(create.mode)} ${create.owner} ${create.group}`]),
    ...(runAs === undefined ? [] : [`su ${runAs.user} ${runAs.group}`]),
    ...when(
      afterwards.length > 0,
      'sharedscripts',
      'postrotate',
      ...afterwards.map((line) => `  ${line}`),
      'endscript',
    ),
  ];
}

const contentOf = (params: LogRotateParams): string =>
  [
    '# Written by Rolecall.',
    `${params.paths.join(' ')} {`,
    ...directivesOf(params).map((line) => `  ${line}`),
    '}',
    '',
  ].join('\n');

const PROGRAM = '/usr/sbin/logrotate';

const overrideWarnings = async (host: Host, params: LogRotateParams): Promise<readonly DiagnosticText[]> =>
  (await findOverridden(host, logRotatePath(params), params.paths)).map((overlap) =>
    diagnostic('setting_not_in_effect', `${overlap} with \`ignoreduplicates\`, so these rules do not apply to it`),
  );

const findProblems = async (host: Host, params: LogRotateParams): Promise<readonly DiagnosticText[]> => [
  ...(await findDuplicates(host, logRotatePath(params), params.paths)).map((duplicate) =>
    diagnostic('log_rotated_twice', `${duplicate}, and logrotate fails if two files name the same log`),
  ),
  ...(await overrideWarnings(host, params)),
];

async function refuseDuplicates(host: Host, params: LogRotateParams): Promise<void> {
  const duplicates = await findDuplicates(host, logRotatePath(params), params.paths);
  if (duplicates.length === 0) return;
  throw new ResourceError(
    'duplicate_log',
    `${duplicates.join('; ')}. logrotate fails if two files name the same log.`,
    {
      hint: 'Remove the log from `paths` or from that file. To replace that file, give this resource its name. To rename a resource, remove it in one apply and add it in the next.',
    },
  );
}

const rules = ownFile<LogRotateParams>({
  path: logRotatePath,
  content: contentOf,
  mode: 0o644,
  validate: ['sh', '-c', CHECK_RULES, 'check-rules', MAIN_CONFIG, '{}'],
  needs: { path: PROGRAM, packageName: 'logrotate' },
  problems: findProblems,
  refuse: requireValidator(PROGRAM, 'logrotate'),
});

/** Manages one file in /etc/logrotate.d per set of logs. */
export const logRotateProvider: Provider<LogRotateParams, OwnFileState> = {
  ...rules,
  foresee: (host, { params }) => refuseDuplicates(host, params),
  // `foresee` already reports the duplicates of a new file.
  affects: async (host, { params, state, going, back }) =>
    state === undefined && !going && back === undefined ? overrideWarnings(host, params) : [],
  async write(host, changes) {
    for (const change of changes) {
      await refuseDuplicates(host, change.params);
      await rules.write(host, [change]);
    }
  },
};
