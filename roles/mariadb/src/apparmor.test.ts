import { profileRules } from './apparmor.ts';
import { params } from './params.ts';
import { resources } from './resources.ts';

const DATA_RULE = '"/srv/mysql/{,**}" rwk,';
const fileRules = (given: object, ...lines: readonly string[]) =>
  profileRules(params.parse(given), '/srv/mysql', ['apparmor', ...lines]).filter((rule) => rule.startsWith('"'));

test('a host without AppArmor gets no rules', () => {
  expect(profileRules(params.parse({}), '/srv/mysql', [])).toEqual([]);
});

test.each([
  [{ max_connections: 9, log_bin: 'relative', init_connect: '/* nothing */' }, []],
  [{ ssl_key: '/tls/key.pem' }, ['"/tls/key.pem{,/,/**}" r,']],
  [{ file_key_management_filekey: 'FILE:/keys/password' }, ['"/keys/password{,/,/**}" r,']],
  [{ log_bin: '/logs.d/bin.log' }, ['"/logs.d/" r,', '"/logs.d/bin{,.*,-*}" rwk,']],
  [{ tmpdir: '/a/:/b' }, ['"/a/{,**}" rwk,', '"/b/{,**}" rwk,']],
  [{ loose_plugin_dir: '/plugins' }, ['"/plugins/{,**}" mr,']],
  [{ tmpdir: '/a "[*]' }, [String.raw`"/a \"\[\*\]/{,**}" rwk,`]],
])('the settings %j add %j', (settings, rules) => {
  expect(fileRules({ settings })).toEqual([DATA_RULE, ...rules]);
});

test("the paths in an adopted server's own options are allowed", () => {
  expect(fileRules({}, 'option tmpdir /my disk')).toEqual([DATA_RULE, '"/my disk/{,**}" rwk,']);
});

test('a rule names the target of a link', () => {
  expect(fileRules({}, 'resolved /srv/mysql -> /my disk/mysql')).toEqual(['"/my disk/mysql/{,**}" rwk,']);
});

test('the rules for earlier settings stay, and none is repeated', () => {
  expect(fileRules({}, `allowed ${DATA_RULE}`, 'allowed "/old/" r,')).toEqual([DATA_RULE, '"/old/" r,']);
});

test('a drill gets its own directory, although the decision was made without its parameters', () => {
  const declared = resources({
    params: params.parse({ restoring: 'drill' }),
    host: { facts: { os: { version: '26.04' } } },
    decided: { profileRules: [DATA_RULE] },
  } as never);
  expect(declared.find(({ key }) => key === '/etc/apparmor.d/local/mariadbd')?.params).toMatchObject({
    blocks: { 'mariadb-drill': expect.stringContaining('"/var/lib/mysql-drill/{,**}" rwk,') },
  });
});
