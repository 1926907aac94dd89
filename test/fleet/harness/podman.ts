import type { LabHost } from '../../lab/lab.ts';
import { out } from './fleet.ts';

/** Port of the registry that a test runs on the host. */
export const REGISTRY_PORT = 5000;
export const REGISTRY = `127.0.0.1:${REGISTRY_PORT}`;

/** Contents of /etc/containers/storage.conf. It selects vfs, because a lab host's root is already an overlay. */
export const STORAGE =
  '[storage]\ndriver = "vfs"\nrunroot = "/run/containers/storage"\ngraphroot = "/srv/containers"\n';

/**
 * Script prologue that installs podman. It disables the package's own services, which could otherwise exit in the
 * middle of a test.
 */
export const PODMAN = `set -e; apt-get install -y -q podman >/dev/null
systemctl disable -q --now podman.socket podman.service podman-restart.service podman-auto-update.timer
printf '%s' '${STORAGE}' >/etc/containers/storage.conf`;

/** Returns shell commands that build an image root in `/srv/root` from the host's programs and their libraries. */
export const shellRoot = (...programs: readonly string[]): string => `mkdir -p /srv/root/bin /srv/root/out
for program in ${programs.join(' ')}; do cp --parents $(ldd /bin/$program | grep -o '/[^ ]*') /srv/root; cp -L /bin/$program /srv/root/bin; done`;

/**
 * Returns shell commands that export a podman image to the registry and write its digest to `/srv/registry/digest-AS`.
 */
export const intoRegistry = (
  image: string,
  as: string,
): string => `podman save -q --format oci-dir -o /srv/oci-${as} ${image}
mkdir -p /srv/registry; cp -r /srv/oci-${as}/blobs /srv/registry
grep -o '"digest":"sha256:[0-9a-f]*' /srv/oci-${as}/index.json | cut -d: -f2,3 | tr -d '"' >/srv/registry/digest-${as}`;

/**
 * A minimal registry that serves manifests and layers by digest, in the layout of `podman save`. It logs every request.
 */
const SERVER = `const { createServer } = require('node:http'); const fs = require('node:fs');
createServer((request, response) => {
  fs.appendFileSync('/srv/registry/asked', request.method + ' ' + request.url + '\\n');
  const [, what, digest] = /\\/(manifests|blobs)\\/sha256:([0-9a-f]{64})(\\?|$)/.exec(request.url) ?? [];
  const path = '/srv/registry/blobs/sha256/' + digest;
  if (what === undefined) return response.writeHead(request.url === '/v2/' ? 200 : 404).end();
  if (!fs.existsSync(path)) return response.writeHead(404).end();
  const type = what === 'manifests' ? 'application/vnd.oci.image.manifest.v1+json' : 'application/octet-stream';
  response.writeHead(200, { 'content-type': type, 'content-length': fs.statSync(path).size });
  return request.method === 'HEAD' ? response.end() : fs.createReadStream(path).pipe(response);
}).listen(5000);`;

/** Runs a shell script that builds images on a host. */
export async function makeImages(host: LabHost, program: string): Promise<void> {
  await host.writeFile('/srv/make-images', program);
  const result = await host.exec(['sh', '/srv/make-images'], { timeoutMs: 600_000 });
  if (result.exitCode !== 0) throw new Error(result.stdout + result.stderr);
}

/** Starts the registry with the host's Node binary, and waits until it listens. */
export async function startRegistry(host: LabHost, node: string): Promise<void> {
  await host.writeFile('/srv/registry.cjs', SERVER);
  await out(host, 'systemd-run', '--unit=registry', node, '/srv/registry.cjs');
  const waitForPort = `i=0; until (exec 3<>/dev/tcp/127.0.0.1/5000) 2>/dev/null; do i=$((i + 1)); [ $i -lt 300 ] || exit 1; sleep 0.1; done`;
  await out(host, 'bash', '-c', waitForPort);
}

/** Returns the registry's request log, as lines like `GET /v2/…`. */
export const registryRequests = async (host: LabHost): Promise<readonly string[]> =>
  (await host.readFile('/srv/registry/asked')).trim().split('\n');
