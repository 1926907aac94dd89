import type { Access } from '@rolecall/protocol';
import { useState } from 'preact/hooks';
import { link } from '../../link/link.ts';
import { Checkbox, Field } from '../../parts/form/fields.tsx';
import { Form } from '../../parts/form/form.tsx';
import type { Values } from '../../parts/form/values.ts';
import { grantsFrom } from './grants-from.ts';
import { ShownOnce } from './shown-once.tsx';

const DAY_MS = 86_400_000;

const TEXT_FIELDS = [
  { field: 'where', label: 'Limit to hosts', placeholder: 'label.tier = web' },
  { field: 'verbs', label: 'Limit to API methods', placeholder: 'runs.start runs.cancel' },
  { field: 'secrets', label: 'Secrets', placeholder: 'staging/*' },
  { field: 'certificates', label: 'Certificates', placeholder: '*.staging.example.net' },
] as const;

const CHECKBOXES = [
  { field: 'approval', label: 'Applies need approval' },
  { field: 'approve', label: 'Can approve plans' },
  { field: 'readFiles', label: 'Can read files' },
] as const;

/** Form that creates a token and displays it once. */
export function NewOperator({ made }: { readonly made: () => void }) {
  const [token, setToken] = useState<{ readonly title: string; readonly text: string }>();
  const create = async (values: Values): Promise<void> => {
    const { name = '', days, where = '', verbs = '', secrets = '', certificates = '' } = values;
    const grants = grantsFrom({
      ...{ access: values.access as Access, where, verbs, secrets, certificates },
      approval: Boolean(values.approval),
      ...(values.approve && { approve: true }),
      ...(values.readFiles && { readFiles: true }),
    });
    const result = await link.call('tokens.create', { name, ttlMs: days ? Number(days) * DAY_MS : null, grants });
    const hosts =
      result.hosts === undefined
        ? ''
        : ` (currently matches ${result.hosts === 1 ? '1 host' : `${result.hosts} hosts`})`;
    setToken({ title: `Token for ${name}${hosts}. It will not be shown again.`, text: result.token });
    made();
  };
  return (
    <details class="new">
      <summary>New operator</summary>
      <Form label="Create token" onSubmit={create}>
        {/* The key clears the name after each token. */}
        <Field key={token?.text} label="Name" name="name" required />
        <Field
          label="Access"
          name="access"
          value="view"
          required
          choices={['view', 'operate', 'admin']}
          hint="view: read-only · operate: plan, apply, run commands · admin: everything"
        />
        {TEXT_FIELDS.map(({ field, label, placeholder }) => (
          <Field key={field} label={label} name={field} placeholder={placeholder} />
        ))}
        <Field label="Valid for (days)" name="days" type="number" min={1} max={3_660} placeholder="No expiry" />
        <div>
          {CHECKBOXES.map(({ field, label }) => (
            <Checkbox key={field} label={label} name={field} checked={false} />
          ))}
        </div>
      </Form>
      {token && <ShownOnce {...token} />}
    </details>
  );
}
