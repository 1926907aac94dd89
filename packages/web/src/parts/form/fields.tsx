import type { FormField } from '@rolecall/protocol';
import { useContext, useId, useState } from 'preact/hooks';
import { hintText } from '../hint-text.ts';
import { FormErrors } from './form.tsx';
import { inputNameOf, type Values } from './values.ts';

interface Props {
  readonly label: string;
  readonly name: string;
  /** The initial value. */
  readonly value?: string | undefined;
  readonly hint?: string | undefined;
  readonly placeholder?: string | undefined;
  readonly required?: boolean;
  readonly type?: 'text' | 'number' | 'datetime-local' | 'lines';
  readonly min?: number;
  readonly max?: number;
  /** Makes it a drop-down list. Unless it is required, it has an empty choice, labelled with `placeholder`. */
  readonly choices?: readonly string[] | undefined;
  readonly onChange?: (value: string) => void;
}

export function Field({
  label,
  name,
  value: initial = '',
  hint,
  placeholder,
  required,
  type,
  min,
  max,
  choices,
  onChange,
}: Props) {
  const id = useId();
  const [value, setValue] = useState(initial);
  const onInput = ({ currentTarget }: { readonly currentTarget: { readonly value: string } }): void => {
    setValue(currentTarget.value);
    onChange?.(currentTarget.value);
  };
  const isInvalid = useContext(FormErrors)?.has(name);
  const shared = { id, name, required, value, onInput, 'aria-invalid': isInvalid, 'aria-describedby': `${id}-notes` };
  return (
    <div class="field" data-field={name}>
      <label for={id}>{label}</label>
      {choices !== undefined ? (
        <select {...shared}>
          {[...new Set([...(required && initial ? [] : ['']), ...choices, initial])].map((choice) => (
            <option key={choice} value={choice}>
              {choice || placeholder}
            </option>
          ))}
        </select>
      ) : type === 'lines' ? (
        <textarea {...shared} class="mono" rows={3} placeholder={placeholder} spellcheck={false} />
      ) : (
        <input
          {...shared}
          min={min}
          max={max}
          type={type as 'text'}
          placeholder={placeholder}
          autocomplete="off"
          spellcheck={false}
        />
      )}
      <div id={`${id}-notes`}>
        <FieldMessage name={name} />
        {hint && <small>{hint}</small>}
      </div>
    </div>
  );
}

/** Shows a field's error. The element around it and the input needs `data-field`. */
export function FieldMessage({ name }: Pick<Props, 'name'>) {
  const fault = useContext(FormErrors)?.get(name);
  if (fault === undefined) return null;
  return (
    <p class="field-error" role="alert">
      {fault.message} {fault.hint && <span class="hint">{hintText(fault.hint)}</span>}
    </p>
  );
}

export const Checkbox = ({ label, name, checked }: Pick<Props, 'label' | 'name'> & { readonly checked: boolean }) => (
  <label class="checkbox">
    <input type="checkbox" name={name} defaultChecked={checked} /> {label}
  </label>
);

const FORMATS: Readonly<Partial<Record<FormField['type'], string>>> = { number: 'A number', json: 'JSON' };

/** The inputs for the parameters of a site or a runbook. */
export const ParameterFields = ({
  fields,
  current = {},
}: {
  readonly fields: readonly FormField[];
  readonly current?: Values;
}) => (
  <>
    {fields.map((field) => (
      <Field
        key={field.name}
        label={field.name}
        name={inputNameOf(field)}
        value={current[field.name]}
        type={field.type === 'json' || /[\r\n]/.test(current[field.name] ?? '') ? 'lines' : 'text'}
        choices={field.choices}
        required={field.required && current[field.name] !== ''}
        placeholder={field.default === undefined ? undefined : `Default: ${field.default}`}
        hint={[field.description, FORMATS[field.type], field.required && 'Required'].filter(Boolean).join(' · ')}
      />
    ))}
  </>
);

export const RolloutFields = ({
  onFailure,
  unset,
}: {
  readonly onFailure: readonly string[];
  readonly unset: string;
}) => (
  <details>
    <summary>Rollout settings</summary>
    <div class="form">
      <Field label="Canaries" name="canary" type="number" placeholder={unset} hint="Hosts to change first" />
      <Field label="Batch size" name="batch" placeholder={unset} hint="10, 25% or 1,5,25%" />
      <Field label="Soak" name="soak" placeholder={unset} hint="How long to watch each host, such as 2m" />
      <Field label="On failure" name="onFailure" placeholder={unset} choices={onFailure} />
      <Field label="After the canaries" name="gate" placeholder={unset} choices={['wait', 'continue']} />
      <Field label="Reason to ignore windows and freezes" name="overrideWindow" hint="Recorded in the audit log" />
    </div>
  </details>
);
