import type { Host } from '../contract/host.ts';
import { commandFailed, succeeded } from '../host/checked.ts';
import type { AptRepositoryParams } from './resource.ts';

const PPA = /\bppa\.launchpad(content)?\.net\//;

/**
 * Sets a PPA's default architectures on a host that prefers a variant such as amd64v3. apt would read only the
 * variant's index, which lacks every package that was not built for it.
 */
export async function withBaseArchitectures(host: Host, params: AptRepositoryParams): Promise<AptRepositoryParams> {
  if (params.architectures.length > 0 || !params.uris.some((uri) => PPA.test(uri))) return params;
  const words = async (...argv: string[]) => {
    const completed = await host.query(argv);
    if (!succeeded(completed)) throw commandFailed("failed to read apt's architectures", argv, completed);
    return completed.stdout.match(/\S+/g) ?? [];
  };
  const variants = await words('apt-config', 'dump', '--format', '%v%n', 'APT::Architecture-Variants');
  if (variants.length === 0) return params;
  const native = await words('dpkg', '--print-architecture');
  return { ...params, architectures: [...native, ...(await words('dpkg', '--print-foreign-architectures'))] };
}
