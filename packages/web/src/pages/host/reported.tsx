import type { HostName, Json, Output } from '@rolecall/protocol';
import { isUnknown } from '@rolecall/protocol/fact-text';
import type { ComponentChildren } from 'preact';
import { useApiQuery } from '../../link/use.ts';
import { Ago } from '../../parts/ago.tsx';
import { Known } from '../../parts/known.tsx';
import { Table } from '../../parts/table.tsx';

export type HostFacts = Output<'facts.get'>['facts'];

interface Unknown {
  readonly unknown: string;
}
type Value<Fact> = Exclude<Fact, Unknown | undefined>;

export const isKnown = <Fact,>(fact: Fact): fact is Value<Fact> => fact !== undefined && !isUnknown(fact as Json);

/** Renders a fact, or the reason why it is unknown. */
export function reported<Fact>(fact: Fact, render: (value: Value<Fact>) => ComponentChildren): ComponentChildren {
  if (isKnown(fact)) return render(fact);
  return (
    <span class="quiet">Unknown: {(fact as Unknown | undefined)?.unknown ?? 'the host has not reported this'}</span>
  );
}

/** Renders a list of facts as a table, followed by the reasons for any missing rows. */
export const reportedTable = <Row,>(
  list: readonly Row[] | Unknown | undefined,
  columns: Readonly<Record<string, (row: Value<Row>) => ComponentChildren>>,
): ComponentChildren =>
  reported(list, (rows) => (
    <>
      {(rows.length === 0 || rows.some(isKnown)) && <Table rows={rows.filter(isKnown)} columns={columns} />}
      {rows.map(
        (row, index) =>
          !isKnown(row) && (
            <p key={index} class="notice">
              Incomplete: {(row as Unknown).unknown}
            </p>
          ),
      )}
    </>
  ));

export const WithFacts = ({
  host,
  children,
}: {
  readonly host: HostName;
  readonly children: (facts: HostFacts) => ComponentChildren;
}) => (
  <Known answer={useApiQuery('facts.get', { host }, 30_000)}>
    {({ facts, at }) => (
      <>
        {children(facts)}
        <p class="quiet">
          The host reported its facts <Ago at={at} />.
        </p>
      </>
    )}
  </Known>
);
