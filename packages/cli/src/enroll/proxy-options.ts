import type { Input } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { Context } from '../context.ts';

export interface ProxyOptions {
  readonly proxy?: string;
  readonly proxyBypass?: string;
}

/** Returns the `proxy` field of `enroll.create`. It is absent without `--proxy`, because older controllers reject it. */
export function proxyOf(
  options: ProxyOptions,
  environment: Context['environment'],
): Pick<Input<'enroll.create'>, 'proxy'> {
  const { proxy = environment.ROLECALL_PROXY || undefined, proxyBypass } = options;
  if (proxy === undefined && proxyBypass !== undefined)
    throw new ControllerError('usage', '--proxy-bypass requires --proxy');
  if (proxy === undefined) return {};
  if (!/^http:\/\/[\w.:@%[\]~-]+:\d+\/?$/.test(proxy)) {
    throw new ControllerError('usage', 'invalid --proxy. Use http://HOST:PORT or http://USER:PASSWORD@HOST:PORT.', {
      hint: 'percent-encode special characters in a password, and pass the URL in ROLECALL_PROXY to hide it from ps',
    });
  }
  // curl, which the hosts' scripts use, understands neither wildcards nor ports.
  const entries = (proxyBypass ?? '').split(/[\s,]+/).map((entry) => entry.replace(/^\*\./, '.'));
  const bypass = entries.filter(Boolean).join(',');
  if (entries.some((entry) => !/^[\w.:/-]*$/.test(entry) || /^[^:]+:\d+$/.test(entry)))
    throw new ControllerError(
      'usage',
      'invalid --proxy-bypass. Use domains and networks without ports, for example example.net,10.0.0.0/8.',
    );
  return { proxy: { url: proxy, bypass } };
}
