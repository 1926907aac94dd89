import { createHash } from 'node:crypto';
import {
  FAULTS,
  type FaultName,
  isSingleServer,
  type ProcedureName,
  type Scenario,
  type Shape,
  type Subject,
} from './subject.ts';

/** The choices that a seed makes. */
export interface Schedule {
  readonly procedure: ProcedureName;
  readonly fault: FaultName;
  /** How far the procedure has come when the fault starts, from 0 to 1. */
  readonly moment: number;
  /** Picks the member, from 0 to 1. */
  readonly member: number;
  /** Overrides the moment and the member. */
  readonly scenario?: Scenario;
}

/** A partition comes last, because it only interrupts a single server's clients. */
const SINGLE_SERVER_FAULTS: readonly FaultName[] = [
  'kill',
  'blank disk',
  'full disk',
  'power cut',
  'stall',
  'old disk',
  'partition',
];

const fraction = (seed: number, purpose: string): number =>
  createHash('sha256').update(`${seed} ${purpose}`).digest().readUInt32BE() / 2 ** 32;

/**
 * Procedures and faults are walked rather than drawn, so that the first eight seeds cover all of them. Each further
 * round through the faults starts at the next procedure, so that every pair comes up.
 */
export function scheduleOf(
  seed: number,
  { procedures, replacesInPlace, sizes }: Pick<Subject, 'procedures' | 'replacesInPlace' | 'sizes'>,
): Schedule {
  // A host that is replaced in place no longer exists, so it cannot return.
  const canReturn = procedures.includes('replace') && replacesInPlace !== true;
  const faults = isSingleServer({ sizes })
    ? SINGLE_SERVER_FAULTS
    : FAULTS.filter((fault) => canReturn || fault !== 'returning host');
  const round = Math.floor(seed / faults.length);
  const step = seed % faults.length;
  return {
    procedure: procedures[(step + round) % procedures.length] as ProcedureName,
    fault: faults[step] as FaultName,
    moment: fraction(seed, 'moment'),
    member: fraction(seed, 'member'),
  };
}

/** Returns the schedule of a trial, which is named by a seed or as one of the subject's scenarios. */
export function scheduleFor(trial: string, subject: Subject): Schedule {
  if (/^\d+$/.test(trial)) return scheduleOf(Number(trial), subject);
  const scenario = subject.scenarios?.[trial];
  if (scenario === undefined) throw new Error(`${subject.use} has no scenario "${trial}"`);
  return { procedure: scenario.procedure, fault: scenario.fault, moment: 0, member: 0, scenario };
}

/** Returns the number of members with which a trial begins. */
export const startingSize = ([small, large]: Subject['sizes'], { procedure }: Schedule): number =>
  procedure === 'shrink' ? large : small;

/** Whether a trial's cluster is its alone, because it depends on the names of hosts or has its own sizes or preparation. */
export const needsOwnCluster = ({ scenario }: Schedule): boolean =>
  typeof scenario?.victim === 'string' || scenario?.sizes !== undefined || scenario?.before !== undefined;

/** Whether a trial can run on the cluster that the previous one left, given that both have the same site. */
export const canContinue = (sizes: Subject['sizes'], shape: Shape, schedule: Schedule): boolean =>
  !needsOwnCluster(schedule) &&
  shape.members.length === startingSize(sizes, schedule) &&
  !(schedule.procedure === 'upgrade' && shape.isUpgraded);
