import { loadsFor } from './restore.ts';
import { mergeListings, parseIptables, parseNft } from './tables.ts';

const iptables = (...lines: string[]) =>
  parseIptables('iptables-nft', `# Generated\n*filter\n${lines.join('\n')}\nCOMMIT\n`);
const nft = (name: string, rule: string, chain = 'out') =>
  parseNft(`table ${name} {\n\tchain ${chain} {\n\t\ttype filter hook output priority filter; ${rule}\n\t}\n}\n`);
const undo = (before: ReturnType<typeof nft>, now: ReturnType<typeof nft>) =>
  loadsFor(before, before, now).map(({ input }) => input.trim().split('\n'));

const OPEN = [':OUTPUT ACCEPT [1:2]', ':f2b-sshd - [0:0]', '-A OUTPUT -j f2b-sshd'];
const RETURN = '-A f2b-sshd -j RETURN';
const BAN = '-A f2b-sshd -s 192.0.2.1/32 -j REJECT';

test("counters and a daemon's changes need no undo", () => {
  const now = [...iptables(':OUTPUT ACCEPT [9:9]', ...OPEN.slice(1), BAN, RETURN), ...nft('inet f2b-table', '')];
  expect(undo(iptables(...OPEN, RETURN), now)).toEqual([]);
});

test("an undo keeps a new ban, and drops the step's rules and chains", () => {
  const now = iptables(':OUTPUT DROP [0:0]', ':mine - [0:0]', ...OPEN.slice(1), '-A OUTPUT -j mine', BAN, RETURN);
  expect(undo(iptables(...OPEN, RETURN), now)).toEqual([
    ['*filter', ':OUTPUT ACCEPT [0:0]', ':f2b-sshd - [0:0]', '-A OUTPUT -j f2b-sshd', BAN, RETURN, 'COMMIT'],
  ]);
});

test("an undo brings back a daemon's rules that the step has flushed", () => {
  expect(undo(iptables(...OPEN, BAN, RETURN), iptables(':OUTPUT DROP [0:0]', ':f2b-sshd - [0:0]'))[0]).toContain(BAN);
});

test('the new rules return without the chains that only the undo had restored', () => {
  const [before, after] = [iptables(...OPEN, RETURN), iptables(':OUTPUT ACCEPT [0:0]')];
  expect(loadsFor(after, before, before).map(({ input }) => input)).toEqual([
    '*filter\n:OUTPUT ACCEPT [0:0]\nCOMMIT\n',
  ]);
});

test('only the nftables tables that differ are replaced', () => {
  const same = nft('inet same', 'policy accept;');
  expect(undo(same, [...same, ...nft('inet new', 'policy drop;')])).toEqual([
    ['table inet new', 'delete table inet new'],
  ]);
});

test.each([
  ['OUTPUT', 'iptables-nft'],
  ['output', 'nft'],
])('the table "ip filter" with the base chain %s belongs to %s', (chain, tool) => {
  expect(mergeListings(nft('ip filter', '', chain), iptables(...OPEN))).toMatchObject([{ tool }]);
});
