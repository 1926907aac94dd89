import type { Input } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';

export interface ProxyOptions {
  readonly proxy?: string;
  readonly proxyBypass?: string;
}

/** Returns the `proxy` field of `enroll.create`. It is absent without `--proxy`, because older controllers reject it. */
export function proxyOf({ proxy, proxyBypass }: ProxyOptions): Pick<Input<'enroll.create'>, 'proxy'> {
  if (proxy === undefined && proxyBypass !== undefined)
    throw new ControllerError('usage', '--proxy-bypass requires --proxy');
  if (proxy === undefined) return {};
  if (!/^http:\/\/[\w.:@%[\]~-]+:\d+\/?$/.test(proxy)) {
    throw new ControllerError('usage', 'Invalid --proxy. Use http://HOST:PORT or http://USER:PASSWORD@HOST:PORT.', {
      hint: 'percent-encode special characters in the password',
    });
  }
  const bypass = proxyBypass?.replace(/\s+/g, '') ?? '';
  if (!/^[\w.:/*,-]*$/.test(bypass))
    throw new ControllerError('usage', 'Invalid --proxy-bypass. Use, for example, example.net,10.0.0.0/8.');
  return { proxy: { url: proxy, bypass } };
}
