import { MAX_ADDRESSES } from './limits.ts';

/** The form of a controller's address: `https://HOST:PORT`. */
export const CONTROLLER_URL = /^https:\/\/[\w.:[\]-]+$/;

/** The cluster information in a response from a controller. */
export interface ClusterHeaders {
  /** A standby has done nothing with the request, so it is safe to send it to another controller. */
  readonly isStandby: boolean;
  readonly leader: string | undefined;
  readonly controllers: readonly string[];
}

export const readClusterHeaders = (headers: Readonly<Record<string, unknown>>): ClusterHeaders => ({
  isStandby: headers['rolecall-standby'] === '1',
  leader: controllerUrlsIn(headers['rolecall-leader'])[0],
  controllers: controllerUrlsIn(headers['rolecall-controllers']),
});

/** Returns the valid addresses in a comma-separated list. */
export const controllerUrlsIn = (list: unknown): readonly string[] =>
  String(list ?? '')
    .split(',')
    .map((url) => url.trim())
    .filter((url) => CONTROLLER_URL.test(url) && URL.canParse(url))
    .slice(0, MAX_ADDRESSES);
