import type { PatchOptions } from '@rolecall/protocol';
import { Field } from '../../parts/form/fields.tsx';
import type { Values } from '../../parts/form/values.ts';

type Settings = Pick<PatchOptions, 'only' | 'reboot' | 'atOnce'> & { readonly where: string };

export const PatchFields = ({
  where,
  only = 'security',
  reboot = 'needed',
  atOnce = 1,
  cve,
}: Partial<Settings> & { readonly cve?: string }) => (
  <>
    <Field label="Hosts" name="where" value={where} required hint="Names, an expression, or * for all" />
    {!cve && <Field label="Updates" name="only" value={only} required choices={['security', 'all']} />}
    <Field label="Reboot" name="reboot" value={reboot} required choices={['needed', 'always', 'never']} />
    <Field
      label="Hosts at a time"
      name="atOnce"
      type="number"
      value={`${atOnce}`}
      required
      hint="At most one for each cluster"
    />
  </>
);

export const patchSettingsIn = ({ where, only = 'all', reboot, atOnce }: Values): Settings =>
  ({ where, only, reboot, atOnce: Number(atOnce) }) as Settings;
