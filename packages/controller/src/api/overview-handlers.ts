import type { Handlers } from '../contract/handler.ts';
import { OverviewBuilder } from './overview/overview.ts';
import { checkStoppedServices } from './overview/stopped-services.ts';

type Deps = ConstructorParameters<typeof OverviewBuilder>[0] & Parameters<typeof checkStoppedServices>[0];

/** API methods for what needs attention. */
export function overviewHandlers(deps: Deps): Handlers<'overview' | 'hosts.stopped'> {
  const now = new OverviewBuilder(deps);
  return {
    overview: (_, caller) => now.answer(caller),
    'hosts.stopped': (_, { reach }) => checkStoppedServices(deps, reach),
  };
}
