import { isDeepStrictEqual } from 'node:util';
import type { Catalog, CatalogResource } from '@rolecall/protocol';
import { unitName } from '@rolecall/resources/unit-name';
import type { Baseline } from '../../state/activity.ts';
import type { ChangedLines } from '../side-effects/changed-lines.ts';
import type { SnapshotRecord } from '../snapshots/record.ts';

/** The facts that decide whether a service may return to its earlier configuration. */
export interface UndoCase {
  readonly service: CatalogResource;
  readonly baseline: Baseline;
  /** All resources that the run wrote for the instance. */
  readonly written: readonly CatalogResource[];
  /** The service's own files among those. */
  readonly files: readonly (SnapshotRecord & ChangedLines)[];
  readonly catalog: Pick<Catalog, 'secrets'>;
  /** The instance's last applied catalog, unless it is new on this host. */
  readonly previous: Pick<Catalog, 'secrets' | 'resources'> | undefined;
  /** The values of the catalog's secrets. */
  readonly secrets: readonly string[];
}

/** Kinds that change neither programs nor data. */
const CONFIGURATION = /^(file|unit|service|wait|timer|cron|logRotate|limits|sysctl|firewall)$/;
const DATA_PATHS = [
  /(data|storage|volumes|log\.dirs|(?<![a-z])(db|wal))[\w.-]*["']?[\s=:]+["'[]*\//i,
  /^\s*(dir\s+\S|StateDirectory=|- ["']?\/)/,
];
const CREDENTIALS = [
  /((?<!(proxy|cgi|sgi|grpc)_)pass(word|wd|phrase)?|secret[\w-]*|token|masterauth|(api|access|private|signing|encryption)[_-]?key)["']?[\s=:]+\S/i,
  // A URL with a password, a Redis ACL, and a password hash.
  /:\/\/[^\s/]*:[^\s/]*@|^user \S+ on |:\$\w+\$/,
];
const CREDENTIAL_FILE = /(passwd|acl|hba\.conf|keys?|crl|\.pem)$/;

const sets = (settings: readonly RegExp[], lines: readonly string[]): boolean =>
  lines.some((line) => settings.some((setting) => setting.test(line)));

const isConfiguration = ({ kind, params }: CatalogResource): boolean =>
  params.changesNothing === true || (CONFIGURATION.test(kind) && (Number(params.mode ?? 0) & 0o111) === 0);

function whyNotHealthy({ service: { key }, baseline: { activity, pendingRestarts } }: UndoCase): string | undefined {
  const before = activity.services.find(({ stopsWith }) => stopsWith.includes(unitName(key)));
  if (before === undefined) return 'it was not known to be running steadily before';
  if (before.isOutdated) return 'its program was upgraded after it last started';
  return pendingRestarts.includes(key) ? 'it had never run with the previous files either' : undefined;
}

function whyMoreThanConfiguration({ service, written, previous }: UndoCase): string | undefined {
  const other = written.find((resource) => !isConfiguration(resource));
  if (other !== undefined) return `${other.kind} ${other.key} changed too`;
  const setting = service.params.undoFailedRestart;
  const former = previous?.resources.find(({ kind, key }) => kind === 'service' && key === service.key);
  const isSame = setting === true || isDeepStrictEqual(setting, former?.params.undoFailedRestart);
  return isSame ? undefined : 'its data paths or its accounts may have changed (`unlessChanged`)';
}

function whyCredentialChanged({ catalog, previous, files, secrets }: UndoCase): string | undefined {
  const retired = previous?.secrets.find((old) => !catalog.secrets.some((now) => isDeepStrictEqual(old, now)));
  if (retired !== undefined) return `the secret ${retired.name} was changed or removed`;
  const hasNewSecret = ({ added, removed }: ChangedLines): boolean =>
    secrets.some((value) => added.join('\n').includes(value) && !removed.join('\n').includes(value));
  const file = files.find(
    (changed) =>
      hasNewSecret(changed) || sets(CREDENTIALS, changed.removed) || CREDENTIAL_FILE.test(changed.resource.key),
  );
  return file && `a credential in ${file.resource.key} changed`;
}

function whyFilesUnsuitable({ files }: UndoCase): string | undefined {
  if (files.length === 0) return 'none of its files changed in this run';
  const moved = files.find(({ added, removed }) => sets(DATA_PATHS, [...added, ...removed]));
  if (moved !== undefined) return `a data path in ${moved.resource.key} changed`;
  const lost = files.find(({ prior }) =>
    Object.values(prior?.paths ?? {}).some((entry) => entry?.type === 'file' && !entry.content.kept),
  );
  return lost && `${lost.resource.key} was too large to keep a copy`;
}

/** Returns why restoring the files could do harm or would not help, or undefined if it is safe. Pure. */
export const whyNotUndo = (undo: UndoCase): string | undefined =>
  whyNotHealthy(undo) ?? whyMoreThanConfiguration(undo) ?? whyCredentialChanged(undo) ?? whyFilesUnsuitable(undo);
