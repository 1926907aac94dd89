import type { Change } from '@rolecall/protocol';
import { onlyMarksManual, transactionsOf } from '@rolecall/protocol/package-transaction';
import { z } from 'zod';
import { defineKind, type ParamsOf } from '../contract/kind.ts';
import { clashOf } from './conflict.ts';

const packageVersion = z
  .string()
  .max(200)
  .regex(/^[A-Za-z0-9._+~^:-]+$/, 'expected a version as dpkg or rpm shows it, such as 5:7.0.15-1~deb12u1');

const packageName = z
  .string()
  .max(200)
  .regex(
    /^([A-Za-z0-9][\w+.-]*[\w+.]|[A-Z])(:[a-z0-9_]+)?$/,
    'expected a package name, such as redis-server or libc6:i386',
  );

/** Removing the packages that a new one replaces stops their services. */
const replacesOthers = (change: Change): boolean =>
  change.action === 'create' &&
  transactionsOf(change).some(({ steps }) => steps.some(({ action }) => action === 'remove'));

/** Other kinds are exported under their own name, but `package` is a reserved word. */
export const packageKind = defineKind({
  kind: 'package',
  summary: 'A package, installed with apt or dnf.',
  params: z
    .strictObject({
      name: packageName.describe('The name of the package. This is its key.'),
      version: packageVersion
        .optional()
        .describe('The exact version, even if it is older than the installed one. Default: any installed version.'),
      atLeast: packageVersion
        .optional()
        .describe(
          'The minimum version, such as `5:7`. An older version is upgraded. If there is no such version, nothing is installed.',
        ),
      newest: z
        .boolean()
        .optional()
        .describe(
          "Whether each apply upgrades it to the newest version in the host's package lists. Default: an installed package keeps its version.",
        ),
      absent: z.boolean().optional().describe('Whether the package must not be installed.'),
      replaces: z
        .array(packageName)
        .max(100)
        .optional()
        .describe(
          'Installed packages that may be removed in order to install this one or change its version. Default: none, so the apply stops instead.',
        ),
      recommends: z
        .boolean()
        .optional()
        .describe('Whether to install recommended packages, too. Applies only when the package is installed.'),
      hold: z
        .boolean()
        .optional()
        .describe(
          'Whether to hold the package at its version (`apt-mark hold`, `dnf versionlock`). Default: not managed.',
        ),
      start: z.boolean().default(true).describe("Whether the package's services start when it is first installed."),
    })
    .check(({ value, issues }) => {
      const { version, atLeast, newest, absent, recommends, hold, replaces } = value;
      const addIssue = (path: string, message: string) =>
        issues.push({ code: 'custom', input: value, path: [path], message });
      if (newest && version !== undefined) addIssue('newest', '`newest` cannot be combined with `version`');
      if (atLeast !== undefined && version !== undefined)
        addIssue('atLeast', '`atLeast` cannot be combined with `version`');
      if (absent && ((version ?? atLeast) !== undefined || newest || recommends || hold || replaces))
        addIssue('absent', '`absent` cannot be combined with a version, `newest`, `hold`, `recommends` or `replaces`');
      if (replaces?.includes(value.name)) addIssue('replaces', 'a package cannot replace itself');
    }),
  key: ({ name }) => name,
  clash: clashOf,
  alongside: () => ({ locks: ['dpkg'] }),
  example: `pkg('redis-server', { start: false })`,
  disturbs(change) {
    if (onlyMarksManual(change)) return undefined;
    return change.action === 'update' || change.action === 'restore' || replacesOthers(change) ? 'stops' : 'may stop';
  },
  holdsData: false,
  notes: [
    'These notes describe apt. [The RHEL family](../../how-to/hosts/rhel.md#packages) lists what differs with dnf.',
    'The plan lists every package that apt will install, upgrade, downgrade or remove. If apt would do anything else, the apply stops. After a refresh of stale lists, it may install other versions of the same packages and reports them, unless the plan was saved or approved.',
    'apt may remove another package only if it is listed in `replaces` or declared `absent`. A package that a role on the host declares is never removed as a side effect, and keeps its declared `version`.',
    'A virtual name is satisfied by any installed provider. Otherwise its only provider is installed, and stays after a removal or a rollback. Name the real package to choose between several, or to manage its version or hold.',
    'Modified configuration files are kept.',
    'If another program holds the dpkg or apt lock, the step waits for up to 10 minutes. The error then names that program.',
    'The package lists are refreshed only if they lack a package or version, or if a download fails. An interrupted dpkg run is completed first (`dpkg --configure -a`), and half-installed packages are reinstalled.',
    'A declared package is marked as manually installed, so that an autoremove by apt or dnf keeps it. That change restarts nothing, and a rollback keeps the mark.',
    'A timeout never interrupts dpkg. needrestart does not restart services; only declared restarts happen.',
    'Several roles may declare one package, each with its own `atLeast` and `replaces`. Any other difference is an error.',
    'Recommended packages are not installed unless `recommends` is set.',
    '`newest` uses the lists on the host. `apt-get update` and the timer `apt-daily` refresh them.',
    'An absent package is removed as by `apt-get remove`. If other packages need it, nothing is removed, and the error names them. When it is no longer declared, nothing changes.',
    'Removing it keeps its configuration and data (`apt-get remove`), and its dependencies. If another installed package needs it, it stays, and the plan says so.',
  ],
});

export type PackageParams = ParamsOf<typeof packageKind>;
