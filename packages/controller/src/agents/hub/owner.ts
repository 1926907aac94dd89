import { AssignmentId, type HostName, partsOfAssignment, partsOfInstance, type Report } from '@rolecall/protocol';
import { hostOfCommand } from '../../store/commands/commands.ts';
import type { Database } from '../../store/core/database.ts';

/**
 * Returns the host that was assigned the work in a report, or undefined for an unknown command. Only that host may
 * report on the work or send its output.
 */
export const ownerOfReport = async (database: Database, report: Report): Promise<HostName | undefined> =>
  report.report === 'command' ? await hostOfCommand(database, report.command) : ownerOfAssignment(report.assignment);

/** Like `ownerOfReport`, for output. `of` is `ASSIGNMENT#…` or the id of an ad hoc command. */
export async function ownerOfOutput(database: Database, of: string): Promise<HostName | undefined> {
  const [work, index] = of.split('#', 2);
  if (index === undefined) return hostOfCommand(database, of);
  const assignment = AssignmentId.safeParse(work);
  return assignment.success ? ownerOfAssignment(assignment.data) : undefined;
}

const ownerOfAssignment = (assignment: AssignmentId): HostName =>
  partsOfInstance(partsOfAssignment(assignment).instance).host;
