import type { HostHealth } from '@rolecall/protocol';
import type { ComponentChildren } from 'preact';
import { useMemo } from 'preact/hooks';
import { useApiQuery } from '../../link/use.ts';
import { ErrorBox } from '../../parts/error-box.tsx';
import { useSearchParam } from '../../shell/search-param.ts';
import { HEALTH_LABELS, hostsIn } from './health.ts';

interface Selection {
  /** Undefined until they are known. */
  readonly names: ReadonlySet<string> | undefined;
  readonly notice: ComponentChildren;
}

/** Returns the hosts behind a number on the dashboard, or undefined if the URL selects none. */
export function useMapSelection(): Selection | undefined {
  const [[state], [by], [group]] = [useSearchParam('state'), useSearchParam('by'), useSearchParam('group')];
  const isSelected = state !== '' || by !== '';
  const { data, fault } = useApiQuery('hosts.map', isSelected ? { by: by || null } : undefined, 5_000);
  const names = useMemo(
    () =>
      data &&
      new Set(data.filter(({ title }) => by === '' || title === group).flatMap((found) => hostsIn(found, state))),
    [data, group, state],
  );
  if (!isSelected) return undefined;
  const notice = (
    <>
      <p>
        {state && <span class="tag">State: {HEALTH_LABELS[state as HostHealth] ?? state}</span>}
        {by && <span class="tag">{`${by}: ${group}`}</span>} <a href="/hosts">Show all hosts</a>
      </p>
      {fault && <ErrorBox fault={fault} />}
    </>
  );
  return { names, notice };
}
