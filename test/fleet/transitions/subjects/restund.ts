import { params } from '../../../../roles/restund/src/params.ts';
import type { LabHost } from '../../../lab/lab.ts';
import { siteText } from '../../faults/subject.ts';
import { addArtifacts, succeed } from '../../harness/commands.ts';
import { out } from '../../harness/fleet.ts';
import { STORAGE } from '../../harness/podman.ts';
import { relayImage } from '../../harness/relay-image.ts';
import { addSelfSigned } from '../../harness/self-signed.ts';
import { joinCall, loginFor } from '../../harness/turn-client.ts';
import { code, inBatch } from '../params.ts';
import type { Observation, Server, Subject } from '../subject.ts';

const SECRETS = { one: 'the-first-secret', two: 'the-second-secret' };
const PORTS = [3478, 3500];
const CONSOLE_PASSWORD = 'console-of-this-test';
const LAB_OPTIONS = ['--cgroups=disabled', '--ulimit=nproc=10000'];
const secret = (name: string) => code(`secret('${name}')`);
const tls = (port: number, name: string) => ({
  port,
  certificate: secret(`${name}/certificate`),
  key: secret(`${name}/key`),
});
const restarting = inBatch('the relay');
/** The observations need coturn's console, so RESTUND_IMAGE does not apply. */
const coturn = () => relayImage('');

const BY_HAND = `apt-get install -y -q podman
podman load -i /root/coturn.tar
cat >/etc/systemd/system/restund.service <<END
[Service]
ExecStart=/usr/bin/podman run --rm --name restund --pull=never --network=host ${LAB_OPTIONS.join(' ')} --ulimit=nofile=4096 \
  localhost/coturn:4.6 -n --listening-ip=$1 --realm=by-hand --use-auth-secret --static-auth-secret=${SECRETS.one} --no-cli --no-tls --no-dtls
END
systemctl start restund`;

/** Joins and leaves a call. Returns the port and the secret that the relay accepts, and the address that it offers. */
function call({ address }: LabHost): Promise<Observation> {
  const attempt = async (port: number, shared: string) => {
    const client = await joinCall(address, port, loginFor('coturn', shared));
    await client.leave();
    return { port: `${port}`, shared, advertised: client.relayed.address };
  };
  return Promise.any(PORTS.flatMap((port) => Object.values(SECRETS).map((shared) => attempt(port, shared))));
}

/** Returns the configuration that coturn prints on its console. */
async function configuration(host: LabHost): Promise<Observation> {
  const dialogue = `exec 3<>/dev/tcp/127.0.0.1/5766
echo ${CONSOLE_PASSWORD} >&3
read -t 10 -d '>' <&3
echo pc >&3
timeout 10 sed '/^ *(Note/q' <&3`;
  const lines = (await out(host, 'bash', '-ec', dialogue)).matchAll(/^ +([^:\n]+): (.*)/gm);
  return Object.fromEntries(
    [...lines].filter(([line]) => !/allocs|Allocated/.test(line)).map(([, name, value]) => [name, value]),
  );
}

async function observe({ host }: Server): Promise<Observation> {
  const shell = (script: string) => out(host, 'sh', '-c', `${script} || :`);
  const settings = await configuration(host);
  const process = `/proc/${(await out(host, 'podman', 'inspect', '--format', '{{.State.Pid}}', 'restund')).trim()}`;
  return {
    ...settings,
    ...(await call(host)),
    certificate: await shell(
      `openssl s_client -connect ${host.address}:${settings['tls-listener-port']} </dev/null | grep ^subject`,
    ),
    openFiles: await shell(`grep 'open files' ${process}/limits`),
    environment: await shell(`grep -z ^ZONE= ${process}/environ`),
    allowed: await shell('nft -s list ruleset | grep allowed'),
    ranges: await shell("nft -s list ruleset | grep -oE 'dport [0-9]+-[0-9]+' | sort -u"),
  };
}

/** Restarts the relay too. An old range of ports is closed by the apply after that. */
async function apply({ host, site, controller }: Server): Promise<string> {
  const range = async () => (await host.exec(['grep', '-E', '^(first|last)=', '/run/restund-relay.settings'])).stdout;
  const before = await range();
  const output = await controller('apply', site, '-y', '--restart', 'restund');
  return before === '' || before === (await range()) ? output : output + (await controller('apply', site, '-y'));
}

const ONE_IMAGE = 'The tests build only one image, of coturn.';

export const subject: Subject = {
  schema: params,
  required: { secret: secret('one'), settings: { 'no-cli': 0, 'cli-password': CONSOLE_PASSWORD } },
  transitions: {
    secret: restarting(secret('one'), secret('two'), 'shared'),
    realm: restarting('a.example', 'b.example', 'Default realm'),
    port: restarting(PORTS[0], PORTS[1], 'port'),
    tls: restarting(tls(5400, 'first'), tls(5500, 'second'), 'certificate', 'tls-listener-port'),
    relay: restarting(
      { first: 50_000, last: 51_000 },
      { first: 52_000, last: 53_000 },
      'min-port',
      'max-port',
      'ranges',
    ),
    addresses: restarting({ h1: { public: '198.51.100.7' } }, { h1: { public: '198.51.100.8' } }, 'advertised'),
    openFiles: restarting(4_096, 8_192, 'openFiles'),
    options: restarting([...LAB_OPTIONS, '--env=ZONE=a'], [...LAB_OPTIONS, '--env=ZONE=b'], 'environment'),
    'settings/user-quota': restarting(50, 60, 'Default user-quota'),
    'settings/total-quota': restarting(500, 600, 'Default total-quota'),
    'settings/max-bps': restarting(100_000, 200_000, 'Default max-bps'),
    'settings/cipher-list': restarting('HIGH', 'HIGH:!aNULL', 'cipher-list'),
    'settings/ec-curve-name': restarting('secp384r1', 'prime256v1', 'ec-curve-name'),
    'settings/denied-peer-ip': restarting('203.0.113.1', '203.0.113.2', 'Blacklist IP (static)'),
    'settings/allowed-peer-ip': restarting('203.0.113.3', '203.0.113.4', 'Whitelist IP (static)'),
    'settings/fingerprint': restarting(0, true, 'enforce fingerprints'),
    'settings/mobility': restarting(0, true, 'mobility'),
    'settings/verbose': restarting(undefined, true, 'verbose'),
    allow: { a: ['192.0.2.0/25'], b: ['192.0.2.128/25'], shows: ['allowed'] },
  },
  refusals: { engine: { a: 'podman', b: 'docker', message: /runs under podman/ } },
  reasons: {
    server: ONE_IMAGE,
    image: ONE_IMAGE,
    archive: ONE_IMAGE,
    'addresses/*/private': 'The client can reach a lab host at only one address.',
    drain: 'It is the time limit of a step, and leaves nothing on the host.',
  },
  freeForm: 'settings',
  pairs: [
    ['port', 'tls'],
    ['secret', 'realm'],
    ['relay', 'allow'],
    ['openFiles', 'options'],
    ['addresses', 'settings/denied-peer-ip'],
  ],
  cachedPackages: ['podman', 'nftables', 'openssl'],
  async prepare(fleet) {
    await addArtifacts(fleet, (await coturn()).path);
    await out(fleet.host('h1'), 'mkdir', '-p', '/etc/containers');
    await fleet.host('h1').writeFile('/etc/containers/storage.conf', STORAGE);
    for (const name of ['first', 'second']) await addSelfSigned(fleet, name);
    for (const [name, input] of Object.entries(SECRETS)) await succeed(fleet, ['secrets', 'set', name], { input });
  },
  async site(source) {
    const use = `restund.on(members, { ...{ ${(await coturn()).params} }, ...${source} });`;
    return siteText(['h1'], "import { restund } from '@rolecall/restund';", use);
  },
  async installByHand({ host }) {
    await host.copyTo((await coturn()).path, '/root/coturn.tar');
    await out(host, 'sh', '-ec', BY_HAND, 'by-hand', host.address);
  },
  async takeOver(server) {
    await expect(apply(server)).rejects.toThrow('Apply once without --restart');
    await server.controller('apply', server.site, '-y');
    expect(await apply(server)).toContain('its calls cannot be counted');
  },
  apply,
  observe,
  write: ({ host }) => call(host),
};
