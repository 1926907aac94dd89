import {
  architectureOf,
  artifact,
  type Declared,
  type DiagnosticText,
  diagnostic,
  directory,
  file,
  fromUpstream,
  type Host,
  type Published,
  pkg,
  service,
  unit,
} from '@rolecall/roles';
import { containerdConfig, mirrorConfig } from './config.ts';
import type { Network, NodeParams } from './params.ts';
import { CONTAINERD_RELEASE } from './paths.ts';

/** containerd looks for its shim on the PATH first, where it would find the one from the package. */
const ARCHIVE_DROP_IN = `[Service]
Environment=PATH=${CONTAINERD_RELEASE}/current:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
ExecStart=
ExecStart=${CONTAINERD_RELEASE}/current/containerd
`;

/** Each package follows its dependencies, because they are removed in reverse order. Docker's package includes runc. */
export const containerdPackages = ({ containerd }: NodeParams): readonly Declared[] =>
  (containerd.package === 'containerd.io'
    ? ['containernetworking-plugins', 'containerd.io']
    : ['runc', 'containernetworking-plugins', 'containerd']
  ).map((name) => pkg(name));

/** Warns if the node has image archives, and a containerd that predates pinning. Debian 12 has 1.6.20. */
export function pinningWarnings(
  { facts: { os } }: Host,
  { containerd, images }: NodeParams,
): readonly DiagnosticText[] {
  const isDebian12 = os !== undefined && 'id' in os && os.id === 'debian' && os.version === '12';
  if (images === undefined || !isDebian12 || containerd.release !== undefined || containerd.package === 'containerd.io')
    return [];
  const message =
    "Debian 12's containerd cannot pin images, so kubelet may delete those from `images` when the disk is 85% full";
  return [diagnostic('images_not_pinned', message)];
}

function upstream(version: string, host: Host): Published {
  const file = `containerd-${version}-linux-${architectureOf(host)}.tar.gz`;
  const url = `https://github.com/containerd/containerd/releases/download/v${version}/${file}`;
  return { url, checksums: `${url}.sha256sum` };
}

/** With an archive, the package still provides the unit, runc and ctr. */
const fromArchive = (host: Host, { containerd: { release } }: NodeParams): readonly Declared[] =>
  release === undefined
    ? []
    : [
        artifact(
          CONTAINERD_RELEASE,
          fromUpstream(release, (version) => upstream(version, host)),
        ),
        unit('containerd.service', { dropIn: 'rolecall', content: ARCHIVE_DROP_IN }),
      ];

/** Configures and runs containerd. */
export function containerd(host: Host, params: NodeParams, network: Network): readonly Declared[] {
  const archive = fromArchive(host, params);
  const config = file('/etc/containerd/config.toml', { content: containerdConfig(params, network) });
  return [
    ...archive,
    directory('/etc/containerd'),
    directory('/etc/containerd/certs.d'),
    ...Object.entries(params.mirrors).flatMap(([registry, mirror]) => [
      directory(`/etc/containerd/certs.d/${registry}`),
      file(`/etc/containerd/certs.d/${registry}/hosts.toml`, { content: mirrorConfig(mirror) }),
    ]),
    config,
    service('containerd', { enabled: true, running: true, restartOn: [...archive, config] }),
  ];
}
