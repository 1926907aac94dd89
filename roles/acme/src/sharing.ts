import { certificate, type Declared, file, service, servicesAuthority, unit } from '@rolecall/roles';
import { directoryOf, PROGRAM } from './paths.ts';

interface Sharing {
  readonly use: string;
  readonly isIssuer: boolean;
  readonly port: number;
  readonly group: string;
}

/** The name in the certificates with which the hosts of a use recognize each other. */
export const peerName = (use: string): string => `${use}.acme.internal`;

const unitText = ({ use, group }: Sharing): string => `[Unit]
Description=Hands the ACME certificates of ${use} to its other hosts
After=network-online.target
Wants=network-online.target

[Service]
ExecStart=${PROGRAM} listen ${directoryOf(use)}
DynamicUser=yes
SupplementaryGroups=${group}
Restart=always
RestartSec=5
SuccessExitStatus=143

[Install]
WantedBy=multi-user.target
`;

/** Returns the resources with which hosts copy certificates from the issuer, over TLS with the controller's CA. */
export function sharingResources(sharing: Sharing): readonly Declared[] {
  const { use, isIssuer, port, group } = sharing;
  const path = directoryOf(use);
  const authority = file(`${path}/peer-ca.crt`, { content: servicesAuthority });
  const identity = certificate(`${path}/peer.crt`, {
    ...{ keyPath: `${path}/peer.key`, names: [peerName(use)], from: 'controller', usages: ['server', 'client'] },
    ...{ group, keyMode: 0o640 },
  });
  if (!isIssuer) return [authority, identity];
  const name = `rolecall-acme-${use}-share.service`;
  // The port is in the unit only so that changing it restarts the service.
  const definition = unit(name, { content: `# Port ${port}\n${unitText(sharing)}` });
  const running = service(name, {
    ...{ enabled: true, running: true, reloadOn: [definition, authority, identity] },
    reloadCommand: ['systemctl', 'restart', name],
  });
  return [authority, identity, definition, running];
}
