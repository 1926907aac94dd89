import type { Handlers } from '../contract/handler.ts';
import type { StoreMonitor } from '../maintenance/store-monitor.ts';
import type { Parts } from './parts.ts';

/** The API methods about the controller's data folder. */
export const dataHandlers = ({ data }: Parts, monitor: StoreMonitor): Handlers<'data.status'> => ({
  'data.status': async () => ({ folder: data, check: await monitor.current() }),
});
