import type { Fault } from '@rolecall/protocol';
import { type ComponentChildren, createContext } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { CallError } from '../../link/link.ts';
import { ErrorBox } from '../error-box.tsx';
import { errorsByField, FieldError, type FieldErrors } from './field-errors.ts';
import type { Values } from './values.ts';

interface Props {
  readonly label: string;
  /** An error is shown below its field, or else above the button. The form keeps its values. */
  readonly onSubmit: (values: Values) => Promise<unknown>;
  readonly beside?: ComponentChildren;
  readonly children?: ComponentChildren;
}

interface State {
  readonly isBusy?: true;
  readonly fault?: Fault;
  readonly errors?: FieldErrors;
}

/** The errors of the enclosing form's last submission. */
export const FormErrors = createContext<FieldErrors | undefined>(undefined);

function failedState(error: unknown, form: HTMLFormElement | null): State {
  const fields = [...(form?.querySelectorAll<HTMLElement>('[data-field]') ?? [])].map(
    ({ dataset }) => dataset.field ?? '',
  );
  const fault: Fault =
    error instanceof CallError ? error.fault : { code: 'invalid', message: (error as Error).message };
  if (error instanceof FieldError && fields.includes(error.field)) return { errors: new Map([[error.field, fault]]) };
  const errors = errorsByField(fault, fields);
  return errors.size > 0 ? { errors } : { fault };
}

export function Form({ label, onSubmit, beside, children }: Props) {
  const form = useRef<HTMLFormElement>(null);
  const [{ isBusy, fault, errors }, setState] = useState<State>({});
  useLayoutEffect(() => {
    const field = form.current?.querySelector(`[data-field="${CSS.escape(errors?.keys().next().value ?? '')}"]`);
    field?.closest('details')?.setAttribute('open', '');
    field?.querySelector<HTMLElement>('[name]')?.focus();
  }, [errors]);
  const submit = async (event: Event): Promise<void> => {
    event.preventDefault();
    setState({ isBusy: true });
    try {
      await onSubmit(Object.fromEntries(new FormData(event.currentTarget as HTMLFormElement)) as Values);
      setState({});
    } catch (error) {
      setState(failedState(error, form.current));
    }
  };
  return (
    <form ref={form} class="form" onSubmit={submit}>
      <FormErrors.Provider value={errors}>{children}</FormErrors.Provider>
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
