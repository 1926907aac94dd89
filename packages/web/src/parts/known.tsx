import type { ComponentChildren } from 'preact';
import type { Answer } from '../link/use.ts';
import { ErrorBox } from './error-box.tsx';

/** Renders a query's data once it has loaded. After an error, the last data stays visible below the message. */
export function Known<T>({
  answer,
  children,
}: {
  readonly answer: Answer<T>;
  readonly children: (data: T) => ComponentChildren;
}) {
  const { data, fault } = answer;
  return (
    <>
      {fault && <ErrorBox fault={fault} />}
      {data === undefined
        ? fault === undefined && (
            <p class="quiet" aria-busy="true">
              Loading…
            </p>
          )
        : children(data)}
    </>
  );
}
