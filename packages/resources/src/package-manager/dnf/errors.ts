import type { FaultCode } from '@rolecall/protocol/codes/errors';
import { ResourceError } from '../../contract/error.ts';
import type { PackageSpec } from '../manager.ts';
import type { DnfFailure } from './bridge.ts';

type Explanation = readonly [code: FaultCode, reason: string, hint?: string];

function explain({ code, message, name }: DnfFailure): Explanation {
  switch (code) {
    case 'not_found':
      return [
        'package_not_found',
        `dnf cannot find the package or version: ${name}`,
        message === ''
          ? 'Check the name, the repositories in /etc/yum.repos.d, their excludes, and the enabled module streams.'
          : `Available versions of ${name}: ${message}.`,
      ];
    case 'virtual':
      return ['package_virtual', `${name} is a virtual package`, `Name the package that provides it: ${message}.`];
    case 'duplicate':
      return [
        'package_duplicate',
        `an interrupted transaction left two versions of ${name} installed`,
        'Run "dnf remove --duplicates" on the host.',
      ];
    case 'no_metadata':
      return ['package_metadata', 'dnf has no metadata for a repository', 'Run "dnf makecache" on the host.'];
    case 'download':
      return [
        'package_metadata',
        'dnf could not download a package',
        'Check that the host can reach its repositories.',
      ];
    case 'locked':
    case 'changed':
      return ['package_lock', 'another program is using dnf', 'Wait until it has finished, then apply again.'];
    case 'scriptlet':
      return [
        'command_failed',
        "a package's script failed",
        'rpm completed the transaction, so the next apply will not run the script again. Fix the cause, then run "dnf reinstall" for that package.',
      ];
    case 'incomplete':
      return [
        'command_failed',
        'rpm could not install every package',
        'Other packages of the transaction may have changed. Fix the cause, then apply again.',
      ];
    case 'failed':
      return ['command_failed', 'dnf reported an error'];
  }
}

/** Converts a failure of dnf to an error, and attributes it to one of `packages` if possible. */
export function dnfError(what: string, failure: DnfFailure, packages: readonly PackageSpec[] = []): ResourceError {
  const [code, reason, hint] = explain(failure);
  const concerns = packages.filter(({ name }) => name === failure.name);
  const detail = ['not_found', 'virtual'].includes(failure.code) ? [] : failure.message.split('\n').filter(Boolean);
  return new ResourceError(code, `${what}: ${reason}.`, {
    lastLines: [...new Set([...failure.output, ...detail.map((line) => line.slice(0, 2000))])].slice(-20),
    concerns: concerns.length === 0 ? undefined : concerns,
    hint,
  });
}
