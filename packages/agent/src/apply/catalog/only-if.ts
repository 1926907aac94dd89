import type { AnyProvider, Guard, Observed } from '@rolecall/resources';
import { runGuard } from '@rolecall/resources/run-guard';

export const onlyIfGuard = (argv: readonly string[]): Guard => ({ argv, actsOnSuccess: true });

/**
 * Wraps a provider so that its resource is only managed if the `onlyIf` command exits with 0. Otherwise it is reported
 * as up to date.
 */
export function withOnlyIf(
  { together: _together, canOverlap: _canOverlap, ...provider }: AnyProvider,
  onlyIf: readonly string[],
): AnyProvider {
  return {
    ...provider,
    async read(host, desired): Promise<readonly Observed<object>[]> {
      const { exitCode, timedOut } = await runGuard(host, onlyIfGuard(onlyIf));
      if (exitCode === 0) return provider.read(host, desired);
      const reason = `the \`onlyIf\` command ${onlyIf[0]} timed out`;
      return desired.map((params) =>
        timedOut ? { is: 'unknown', reason } : { is: 'present', state: provider.want(params) },
      );
    },
  };
}
