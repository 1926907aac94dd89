import { architectureOf, fromUpstream, type Host, type releaseParam, type z } from '@rolecall/roles';

type Release = z.output<typeof releaseParam>;

/** Adds the addresses of etcd's release archive for a host. */
export const fromEtcdUpstream = (host: Host, release: Release): Release =>
  fromUpstream(release, (version) => {
    const directory = `https://github.com/etcd-io/etcd/releases/download/v${version}`;
    return {
      url: `${directory}/etcd-v${version}-linux-${architectureOf(host)}.tar.gz`,
      checksums: `${directory}/SHA256SUMS`,
    };
  });
