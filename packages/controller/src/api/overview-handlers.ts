import type { Handlers } from '../contract/handler.ts';
import { OverviewBuilder } from './overview/overview.ts';

/** API method for the overview, the web console's landing page. */
export function overviewHandlers(deps: ConstructorParameters<typeof OverviewBuilder>[0]): Handlers<'overview'> {
  const now = new OverviewBuilder(deps);
  return { overview: (_, caller) => now.answer(caller) };
}
