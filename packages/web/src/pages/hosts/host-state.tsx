import type { HostRow } from '@rolecall/protocol';
import { Moment } from '../../parts/moment.tsx';
import { StatusLabel } from '../../parts/status-label.tsx';
import { stateOf } from './columns.ts';

/** Shows a host's state, and since when it has been offline. */
export function HostState({ host }: { readonly host: Pick<HostRow, 'revoked' | 'linked' | 'lastSeen' | 'health'> }) {
  const word = stateOf(host);
  return (
    <StatusLabel word={word}>
      {word}
      {word === 'offline' && host.lastSeen !== null && (
        <>
          {' since '}
          <Moment at={host.lastSeen} />
        </>
      )}
    </StatusLabel>
  );
}
