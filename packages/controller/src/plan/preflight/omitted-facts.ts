import type { MeasuredHost, PreflightCheck, PreflightFinding } from '@rolecall/protocol';
import { missingFact } from './not-measured.ts';
import { finding } from './preflight.ts';
import { requiredSize } from './required-size.ts';
import { factOf, type PlacedUse, type Subject } from './subject.ts';

type Rule = readonly [PreflightCheck, what: string, isMissing: (known: MeasuredHost, use: PlacedUse) => boolean];

/** Warns about requirements that a hand-written facts file has no value for. Sizes have their own warnings. */
export function omittedFacts(subject: Subject): readonly PreflightFinding[] {
  const { wants } = subject.site;
  const needsDiskType = (use: PlacedUse): boolean => {
    const { ownDisk, filesystems } = requiredSize(subject, use);
    return ownDisk || filesystems !== undefined || use.role.needs.disk?.solid === true;
  };
  const rules: readonly Rule[] = [
    [
      'system',
      'operating system',
      (known, { role: { needs } }) => !factOf(known, 'os') && (wants?.os ?? needs.os ?? needs.families) !== undefined,
    ],
    ['system', 'swap', (known, { role }) => !factOf(known, 'mem') && role.needs.swap === 'off'],
    [
      'system',
      'package versions',
      (known, { role }) => Object.keys(role.needs.packages ?? {}).some((name) => known.packages?.[name] === undefined),
    ],
    ['clocks', 'time service', (known) => !factOf(known, 'time') && wants?.clockSpreadMs !== undefined],
    ['hosts', 'host name', (known) => !factOf(known, 'hostname') && wants?.mode !== undefined],
    ['addresses', 'network interfaces', (known) => !factOf(known, 'net')],
    ['disks', 'file system', (known, use) => !factOf(known, 'mounts') && needsDiskType(use)],
    ['disks', 'disk type', (known, { role }) => !factOf(known, 'disks') && role.needs.disk?.solid === true],
  ];
  return rules.flatMap(([check, what, isMissing]) =>
    missingFact(subject, what, isMissing).map((found) => finding(check, found)),
  );
}
