/** The file in which the start guards of a host report problems: one line each, with three tab-separated fields. */
export const START_GUARD_REPORTS = '/run/rolecall-guard/refusals';

/** A problem that a start guard has found with its service. */
export interface GuardReport {
  readonly service: string;
  readonly problem: string;
  readonly advice: string;
}

/** Parses the content of {@link START_GUARD_REPORTS}. */
export const parseGuardReports = (content: string): readonly GuardReport[] =>
  content
    .split('\n')
    .filter((line) => line !== '')
    .map((line) => {
      const [service = '', problem = '', advice = ''] = line.split('\t');
      return { service, problem, advice };
    });
