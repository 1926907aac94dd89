import type { AnyProvider, Guard, Observed } from '@rolecall/resources';
import { runGuard } from '@rolecall/resources/run-guard';

export const onlyIfGuard = (argv: readonly string[]): Guard => ({ argv, actsOnSuccess: true });

/** The same provider for a resource that counts as wanted unless a program of the host ends with 0. */
export function onlyWhere({ together: _, ...provider }: AnyProvider, onlyIf: readonly string[]): AnyProvider {
  return {
    ...provider,
    async read(host, wanted): Promise<readonly Observed<object>[]> {
      const { exitCode, timedOut } = await runGuard(host, onlyIfGuard(onlyIf));
      if (exitCode === 0) return provider.read(host, wanted);
      const reason = `${onlyIf[0]}, which decides whether it is managed, did not end in time`;
      return wanted.map((params) =>
        timedOut ? { is: 'unknown', reason } : { is: 'present', state: provider.want(params) },
      );
    },
  };
}
