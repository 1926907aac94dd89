import type { FromAgentOf } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { isStoreClosed } from '../../store/core/engine.ts';
import { CLOSE } from './close-code.ts';
import type { Link } from './link.ts';
import { Refusal } from './refusal.ts';

/** Handles a host's certificate renewal request, one at a time. `refuse` closes the connection. */
export function answerRenewal(
  link: Link,
  request: FromAgentOf<'renew'>,
  refuse: (link: Link, error: unknown) => void,
): void {
  const { renew } = link;
  if (renew === undefined || link.renewing) throw new Refusal(CLOSE.notAllowed, 'cannot renew the certificate now');
  link.renewing = true;
  renew(request)
    .then(
      (certificate) => link.send({ type: 'certificate', certificate }),
      (error: unknown) =>
        refuse(
          link,
          error instanceof ControllerError && !isStoreClosed(error)
            ? new Refusal(CLOSE.notAllowed, error.message)
            : error,
        ),
    )
    .finally(() => {
      link.renewing = false;
    });
}
