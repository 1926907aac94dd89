import type { Fault } from '@rolecall/protocol';
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { CallError } from '../../link/link.ts';
import { ErrorBox } from '../error-box.tsx';
import type { Values } from './values.ts';

interface Props {
  readonly label: string;
  /** An error is shown above the button, and the form keeps its values. */
  readonly onSubmit: (values: Values) => Promise<unknown>;
  readonly beside?: ComponentChildren;
  readonly children?: ComponentChildren;
}

export function Form({ label, onSubmit, beside, children }: Props) {
  const [{ isBusy, fault }, setState] = useState<{ readonly isBusy?: true; readonly fault?: Fault }>({});
  const submit = async (event: Event): Promise<void> => {
    event.preventDefault();
    setState({ isBusy: true });
    try {
      await onSubmit(Object.fromEntries(new FormData(event.currentTarget as HTMLFormElement)) as Values);
      setState({});
    } catch (error) {
      setState({
        fault: error instanceof CallError ? error.fault : { code: 'invalid', message: (error as Error).message },
      });
    }
  };
  return (
    <form class="form" onSubmit={submit}>
      {children}
      {fault && <ErrorBox fault={fault} />}
      <div class="actions">
        <button type="submit" class="primary" disabled={isBusy}>
          {label}
        </button>
        {isBusy ? <output class="quiet">Working…</output> : beside}
      </div>
    </form>
  );
}

export const PlanFirst = () => <span class="quiet">Nothing changes until you apply the plan.</span>;
