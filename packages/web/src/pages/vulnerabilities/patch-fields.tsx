import type { PatchOptions } from '@rolecall/protocol';
import { Field } from '../../parts/form/fields.tsx';
import type { Values } from '../../parts/form/values.ts';

export const MAX_HOSTS = 10_000;

type Settings = Pick<PatchOptions, 'only' | 'reboot' | 'atOnce'> & { readonly where: string };

export const PatchFields = ({
  where,
  only = 'security',
  reboot = 'needed',
  atOnce,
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
      value={atOnce?.toString()}
      placeholder="1, or the whole batch"
      hint="At most one for each cluster"
    />
  </>
);

export const patchSettingsIn = ({ where, only = 'all', reboot, atOnce, batch }: Values): Settings =>
  ({ where, only, reboot, atOnce: Number(atOnce || (batch ? MAX_HOSTS : 1)) }) as Settings;
