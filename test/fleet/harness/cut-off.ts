import type { LabHost } from '../../lab/lab.ts';
import { succeed } from './commands.ts';
import { type Fleet, out, startFleet, until } from './fleet.ts';

const PACKAGES = ['ufw', 'iptables', 'nftables', 'docker.io', 'fail2ban', 'python3-systemd'];
const JAIL = '[DEFAULT]\nbackend = systemd\n[sshd]\nenabled = true\n[recidive]\nenabled = true\nbanaction = nftables\n';

/** Shell commands that deny outgoing traffic, by tool. */
export const DENY_OUTGOING = {
  ufw: 'ufw default deny outgoing && ufw --force enable',
  iptables: 'iptables -F && iptables -P OUTPUT DROP',
  'iptables-legacy': 'iptables-legacy -A OUTPUT -p tcp -j REJECT',
  nft: "nft 'flush ruleset; add table inet strict; add chain inet strict out { type filter hook output priority 0; policy drop; }'",
} as const;

export const shell = (host: LabHost, script: string): Promise<string> => out(host, 'sh', '-c', script);

/** Lists the rules that do anything, according to the tools themselves. */
export const rulesOn = async (host: LabHost): Promise<string> =>
  (
    await shell(
      host,
      'iptables-save; ip6tables-save; iptables-legacy-save; nft -s list table inet f2b-table; nft list tables inet',
    )
  )
    .split('\n')
    .filter((line) => !/^(#|\*|COMMIT|:[A-Z]+ ACCEPT)/.test(line))
    .map((line) => line.replace(/ \[\d+:\d+\]$/, ''))
    .toSorted()
    .join('\n');

/** Boots `host-1`, on which Docker has its rules, and fail2ban has a ban in iptables and one in nftables. */
export async function startFilteredFleet(): Promise<Fleet> {
  const fleet = await startFleet({ hosts: ['host-1'], cachedPackages: PACKAGES });
  try {
    const host = fleet.host('host-1');
    await host.writeFile('/etc/fail2ban/jail.local', JAIL);
    await shell(host, `apt-get install -y -q --no-install-recommends ${PACKAGES.join(' ')}`);
    await until(
      'fail2ban bans',
      async () => {
        await shell(host, 'fail2ban-client set sshd banip 192.0.2.1 && fail2ban-client set recidive banip 192.0.2.2');
        return /192\.0\.2\.2.*-j DOCKER.*192\.0\.2\.1/s.test(await rulesOn(host));
      },
      30_000,
    );
    return fleet;
  } catch (error) {
    await fleet.remove();
    throw error;
  }
}

/** Restarts the agent, so that an old connection cannot hide a cut-off. */
export async function expectReachable(fleet: Fleet): Promise<void> {
  await out(fleet.host('host-1'), 'systemctl', 'restart', 'rolecall-agent');
  await until('the agent is back', async () => Boolean(await succeed(fleet, ['run', 'host-1', '--', 'true'])));
}
