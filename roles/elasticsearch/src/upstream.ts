import { architectureOf, type Host, type Published } from '@rolecall/roles';
import type { Params } from './params.ts';

function archiveOf({ product, version, format }: Params['server'], host: Host): string {
  if (product === 'opensearch') {
    const file = `opensearch-${version}-linux-${architectureOf(host, { amd64: 'x64', arm64: 'arm64' })}.${format}`;
    return `https://artifacts.opensearch.org/releases/bundle/opensearch/${version}/${file}`;
  }
  // Archives before 7.0 have no JDK, and so no platform.
  const platform =
    Number.parseInt(version, 10) < 7 ? '' : `-linux-${architectureOf(host, { amd64: 'x86_64', arm64: 'aarch64' })}`;
  return `https://artifacts.elastic.co/downloads/elasticsearch/elasticsearch-${version}${platform}.${format}`;
}

export function upstream(server: Params['server'], host: Host): Published {
  const url = archiveOf(server, host);
  return { url, checksums: `${url}.sha512` };
}
