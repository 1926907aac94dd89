import type { Change, FileEffect, FromAgentOf, PackageEffect } from '@rolecall/protocol';
import { type DiagnosticText, warningAbout } from '@rolecall/protocol/diagnostic';
import type { Planned } from '../../contract/hub.ts';

/** Equal to the maximum number of resources in a catalog. */
const MAX_CHANGES = 20_000;
const MAX_EFFECTS = 20_000;

type Part = FromAgentOf<'planned' | 'answers' | 'exchanged'>;

/**
 * Returns a function that assembles a plan from its parts. It returns `more` until the last part, and `unfit` if the
 * parts are invalid.
 */
export function collectPlan(): (part: Part) => 'more' | 'unfit' | { readonly done: Planned } {
  const changes: Change[] = [];
  const files: FileEffect[] = [];
  const packages: PackageEffect[] = [];
  const unknown: string[] = [];
  let okCount = 0;
  let wasSimulated = false;
  return (part) => {
    if (part.type !== 'planned') return 'unfit';
    changes.push(...part.changes);
    okCount += part.okCount;
    if (part.simulated !== undefined) {
      wasSimulated = true;
      files.push(...part.simulated.files);
      packages.push(...part.simulated.packages);
      unknown.push(...part.simulated.unknown);
    }
    if (changes.length > MAX_CHANGES || files.length > MAX_EFFECTS || packages.length > MAX_EFFECTS) return 'unfit';
    if (!part.last) return 'more';
    const faultField = part.fault === undefined ? {} : { fault: part.fault };
    // An older agent passes on the text of a custom kind's warning without reading its code.
    const warnings = (part.warnings ?? []).map((it) =>
      it.code === undefined ? warningAbout(it, it.sentence as DiagnosticText) : it,
    );
    return {
      done: {
        changes,
        okCount,
        warnings,
        simulated: wasSimulated ? { files, packages, unknown } : null,
        ...faultField,
      },
    };
  };
}
