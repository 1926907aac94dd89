import { architectureOf, type Host, type Published, refuse } from '@rolecall/roles';
import { isOlder } from './versions.ts';

/** The last releases with binaries. dl.min.io no longer serves any, so they come from GitHub. */
const LAST = { minio: 'RELEASE.2025-09-07T16-13-09Z', mc: 'RELEASE.2025-08-13T08-35-41Z' } as const;

/** @throws RoleError if MinIO publishes no binary of this version */
export function upstream(program: keyof typeof LAST, version: string, host: Host): Published {
  const last = LAST[program];
  if (isOlder(last, version)) {
    refuse(
      `MinIO publishes no binary of ${program} ${version}. Use ${last}, which is the last one, or build it from source and set its \`url\` or \`sha256\`.`,
    );
  }
  if (!/^RELEASE\.\d{4}-\d\d-\d\dT\d\d-\d\d-\d\dZ$/.test(version))
    refuse(`cannot find ${program} ${version}: use the full name of its release, such as ${last}`);
  const file = `${program}.linux-${architectureOf(host)}.${version}`;
  const url = `https://github.com/minio/${program}/releases/download/${version}/${file}`;
  return { url, checksums: `${url}.sha256sum` };
}
