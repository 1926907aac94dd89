import type { Output } from '../index.ts';
import { NOT_COLLECTED } from '../limits.ts';
import { type Finding, list } from './finding.ts';

/** A fact that a host could not read completely. */
interface FactGap {
  readonly host: string;
  readonly fact: string;
  readonly reason: string;
}

/** Sorts gaps into findings, which an operator can fix, and notes about sources that agents never read. */
export function examineFactGaps(rows: Output<'query'>): {
  readonly findings: readonly Finding[];
  readonly notes: readonly string[];
} {
  const gaps = rows.flatMap(({ host, values }) =>
    (values.gaps as unknown as readonly Omit<FactGap, 'host'>[]).map((gap) => ({ ...gap, host })),
  );
  const isByDesign = ({ reason }: FactGap): boolean => reason.startsWith(NOT_COLLECTED);
  return {
    findings: summarize(gaps.filter((gap) => !isByDesign(gap))),
    notes: summarize(gaps.filter(isByDesign)).map(({ what }) => `Note: ${what}`),
  };
}

/** Returns one finding per fact, with the first host's reason as an example. */
const summarize = (gaps: readonly FactGap[]): readonly Finding[] =>
  [...Map.groupBy(gaps, ({ fact }) => fact)].map(([fact, ofFact]) => {
    const hosts = [...new Set(ofFact.map(({ host }) => host))];
    return {
      what: `the fact ${fact} is incomplete on ${list(hosts)}: ${ofFact[0]?.reason}`,
      todo: `controller facts ${hosts[0]} ${fact}`,
    };
  });
