import { relaySite } from './relays.ts';

/** The same relays on another port. */
export default relaySite(2);
