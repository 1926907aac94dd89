import { createHash, createPrivateKey } from 'node:crypto';
import { chmodSync, existsSync, mkdirSync, readFileSync, renameSync } from 'node:fs';
import { makeSealingKeys } from '@rolecall/protocol/sealed-box';
import { writeDurably } from '../../durable.ts';
import { TUNNEL_URL } from '../../layout.ts';
import { settingsFiles } from '../../settings.ts';
import type { Enrolment } from '../../state/snapshot.ts';
import { proxyFileText } from '../proxy/settings.ts';
import { caFingerprint, caFingerprintOfFile } from './authority.ts';
import { machineFingerprint } from './machine.ts';
import { checkCertificate, dropRenewed, makeKey } from './renewed.ts';
import { type Controller, enrolmentBody, type HostKeys, requestEnrolment } from './request.ts';

export interface EnrolOptions {
  readonly controller: Controller;
  readonly token: string;
  readonly hostname: string;
  readonly settingsFolder: string;
  readonly stateFolder: string;
  /** Do nothing if the host is already enrolled with this controller under another token. */
  readonly unlessEnrolled?: boolean;
  /** Enroll again even if this token was already used here. */
  readonly force: boolean;
  /** Keep the existing sealing key, so that snapshots stay readable. Only for the machine that owns that key. */
  readonly keepSealingKey?: boolean;
}

/** `kept` means that the host was already enrolled with this token, and `enrolled before` with a different one. */
export interface EnrolResult {
  readonly is: 'enrolled' | 'kept' | 'enrolled before';
  readonly host: string;
}

/**
 * Enrolls this host: generates keys locally, obtains a certificate for them, and writes the agent's settings.
 *
 * It is idempotent. A completed enrollment with the same token is kept, and an interrupted one resumes with the same
 * keys, which get the same response. A different token enrolls again with new keys, as does any token on a clone of an
 * enrolled machine.
 */
export async function enrol(options: EnrolOptions): Promise<EnrolResult> {
  const files = settingsFiles(options.settingsFolder);
  const previous = previousEnrolment(files.settings);
  const before = previous && !options.force ? wasEnrolled(previous, options, caFingerprintOfFile(files.ca)) : undefined;
  const { proxy } = options.controller;
  const saveProxy = () => proxy && writeDurably(files.proxy, proxyFileText(proxy), 0o600);
  if (previous !== undefined && before !== undefined) {
    saveProxy();
    leaveTunnel(files.settings, options.controller.url);
    return { is: before, host: previous.host };
  }
  mkdirSync(options.settingsFolder, { recursive: true });
  chmodSync(options.settingsFolder, 0o700);
  if (options.keepSealingKey && existsSync(files.sealingKey))
    writeDurably(`${files.sealingKey}.new`, readFileSync(files.sealingKey, 'utf8'), 0o600);
  const keys = newKeys(files);
  const enrolled = await requestEnrolment(options.controller, enrolmentBody(options.token, options.hostname, keys));
  checkCertificate(enrolled.certificate, createPrivateKey(keys.key));
  const formerly = previous && { authority: caFingerprintOfFile(files.ca), hostId: previous.hostId };
  // A pending renewal of the old identity must not overwrite the new one.
  dropRenewed(files);
  saveProxy();
  writeDurably(files.certificate, enrolled.certificate, 0o644);
  writeDurably(files.ca, enrolled.ca, 0o644);
  renameSync(`${files.sealingKey}.new`, files.sealingKey);
  renameSync(`${files.key}.new`, files.key);
  // Written last, because the token hash in this file marks the enrollment as complete.
  writeDurably(files.settings, settingsText(options, enrolled, formerly), 0o600);
  return { is: 'enrolled', host: enrolled.host };
}

/**
 * Checks for an existing enrollment. Settings from a release that didn't record the machine are only trusted if the
 * token matches.
 */
function wasEnrolled(
  { machine, tokenHash }: PreviousEnrollment,
  { token, controller, unlessEnrolled }: EnrolOptions,
  authority: string,
): Exclude<EnrolResult['is'], 'enrolled'> | undefined {
  if (machine !== undefined && machine !== machineFingerprint()) return undefined;
  if (tokenHash === hashOf(token)) return 'kept';
  const isKnown = machine !== undefined && authority === caFingerprint(controller.ca);
  return unlessEnrolled && isKnown ? 'enrolled before' : undefined;
}

/** A host that was managed through `--ssh` or `--local` keeps its identity if that state becomes a real controller. */
function leaveTunnel(path: string, url: string): void {
  const { enrolledAddress: _, advertised: __, ...settings } = JSON.parse(readFileSync(path, 'utf8'));
  if (settings.controller === TUNNEL_URL)
    writeDurably(path, `${JSON.stringify({ ...settings, controller: url }, null, 2)}\n`, 0o600);
}

function settingsText(
  options: EnrolOptions,
  enrolled: { readonly host: string; readonly hostId: string },
  formerly: Enrolment | undefined,
): string {
  const { url, serverName } = options.controller;
  const settings = {
    controller: url,
    ...(serverName === undefined ? {} : { serverName }),
    host: enrolled.host,
    hostId: enrolled.hostId,
    stateFolder: options.stateFolder,
    tokenHash: hashOf(options.token),
    machine: machineFingerprint(),
    ...(formerly === undefined ? {} : { formerly }),
  };
  return `${JSON.stringify(settings, null, 2)}\n`;
}

/** The previous enrollment, as recorded in the settings. */
interface PreviousEnrollment extends Readonly<Record<'host' | 'hostId' | 'tokenHash', string>> {
  readonly machine?: string;
}

function previousEnrolment(path: string): PreviousEnrollment | undefined {
  if (!existsSync(path)) return undefined;
  const { host, hostId, tokenHash, machine }: Partial<Record<string, unknown>> = JSON.parse(readFileSync(path, 'utf8'));
  const previous = { host: String(host), hostId: String(hostId), tokenHash: String(tokenHash) };
  return typeof machine === 'string' ? { ...previous, machine } : previous;
}

const hashOf = (token: string): string => createHash('sha256').update(token).digest('hex');

/** An attempt's keys are kept in `.new` files until it succeeds. */
function newKeys(files: ReturnType<typeof settingsFiles>): HostKeys {
  return {
    key: readOrCreate(`${files.key}.new`, makeKey),
    sealingKey: readOrCreate(`${files.sealingKey}.new`, () => makeSealingKeys().privateKey),
  };
}

function readOrCreate(path: string, make: () => string): string {
  if (!existsSync(path)) writeDurably(path, make(), 0o600);
  return readFileSync(path, 'utf8');
}
