import { readFileSync } from 'node:fs';
import { LAYOUT } from '@rolecall/agent/layout';
import { assignments, exportProxy, type HostProxy, type ScriptParts } from './script.ts';

const SCRIPT = readFileSync(new URL('./first-boot.sh', import.meta.url), 'utf8');
const UNIT = 'rolecall-first-boot.service';
const PATH = `${LAYOUT.settings}/first-boot.sh`;

/** The enrollment token to embed in the document. */
interface EmbeddedToken {
  readonly id: string;
  readonly token: string;
  /** Expiry time, in milliseconds since the epoch. */
  readonly expires: number;
  readonly uses: number;
}

/**
 * Returns cloud-init user data that enrolls a VM on first boot, using the same script as manual enrollment. It runs as
 * a systemd unit, so that it survives a reboot and does not delay the boot for long.
 */
export function cloudInitDocument(
  { url, pin }: Pick<ScriptParts, 'url' | 'pin'>,
  { id, token, expires, uses }: EmbeddedToken,
  proxy?: HostProxy,
): string {
  const settings = { url, pin: `sha256//${pin}`, token, expires_at: String(Math.ceil(expires / 1000)), unit: UNIT };
  const script = ['#!/bin/sh', assignments(settings), exportProxy(proxy), SCRIPT].join('\n');
  return `#cloud-config
# Enrolls ${uses === 1 ? 'one VM' : `up to ${uses} VMs`} with the Rolecall controller at ${url},
# until ${new Date(expires).toISOString()}. To end that sooner: controller enroll revoke ${id}
# Among several parts of user data this one comes last: it adds to their lists, where another would replace them.
merge_how: dict(recurse_list)+list(prepend)
bootcmd:
  # A VM made from an image of an enrolled host is not that host. This is known before an agent starts that is in the image.
  - - cloud-init-per
    - instance
    - rolecall-image
    - sh
    - -c
    - |
${indented(RESET_CLONED_IDENTITY, 6)}
write_files:
  - path: ${PATH}
    permissions: '0700'
    content: |
${indented(script, 6)}
  - path: /etc/systemd/system/${UNIT}
    content: |
${indented(unit(), 6)}
runcmd:
  - |
${indented(START, 4)}
`;
}

/**
 * Discards an agent identity that came from a VM image. The agent records the machine on which it was enrolled
 * (packages/agent/src/connection/enroll/machine.ts).
 */
const RESET_CLONED_IDENTITY = `settings=${LAYOUT.settings}/agent.json
machine=$(cat /sys/class/dmi/id/product_uuid /etc/machine-id 2>/dev/null | sha256sum | cut -c -64)
if grep -qs '"machine"' $settings && ! grep -q "$machine" $settings; then
  rm -rf ${LAYOUT.settings} ${LAYOUT.state}.image
  mv ${LAYOUT.state} ${LAYOUT.state}.image
fi`;

const unit = (): string => `[Unit]
Description=Enrollment of this VM with Rolecall
Wants=network-online.target
After=network-online.target
[Service]
Type=exec
ExecStart=/bin/sh ${PATH}
StandardOutput=journal+console
StandardError=inherit
[Install]
WantedBy=multi-user.target`;

/** Waits up to two minutes for enrollment, so that later cloud-init commands normally find the VM enrolled. */
const START = `systemctl daemon-reload
systemctl enable --quiet --now ${UNIT}
timeout 120 sh -c 'while systemctl is-active --quiet ${UNIT}; do sleep 1; done' ||
  echo 'rolecall: this VM is not enrolled yet; to see why: journalctl -u ${UNIT}'`;

const indented = (text: string, by: number): string => text.trimEnd().replaceAll(/^(?=.)/gm, ' '.repeat(by));
