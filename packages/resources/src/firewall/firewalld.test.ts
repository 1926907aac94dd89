import { FakeHost } from '../fake-host.ts';
import { allow, prints } from '../testing/firewall-plan.ts';
import { richRulesOf } from './firewalld.ts';
import { firewallProvider } from './provider.ts';
import { firewall } from './resource.ts';
import { rulesetOf } from './ruleset.ts';
import { rulesPath } from './systemd.ts';

const params = firewall.params.parse({ name: 'host', ...allow(22) });
const OWN = richRulesOf(params)[0]?.split(' ')[1];
const ZONE = '/etc/firewalld/zones/public.xml';

test.each([
  ['inactive', OWN, [expect.stringContaining(`the rules with ${OWN} stay in ${ZONE}`)]],
  ['inactive', 'priority="5"', []],
  ['active', OWN, []],
])(
  'a removal, change or rollback reports what stays in an %s firewalld that has a rule with %s',
  async (state, priority, warnings) => {
    const zone = { content: `<zone><rule ${priority}><port port="22" protocol="tcp"/><accept/></rule></zone>` };
    const host = new FakeHost({
      files: { '/etc/redhat-release': { content: '' }, [ZONE]: zone, [`${ZONE}.old`]: zone },
      commands: [prints('systemctl show --property=ActiveState --value firewalld.service', state)],
    });
    expect(await firewallProvider.affects?.(host, { params, state: undefined, going: true })).toEqual(warnings);
    const change = { params, state: undefined, going: false };
    expect(await firewallProvider.affects?.(host, change)).toEqual(warnings);
    expect(await firewallProvider.affects?.(host, { ...change, back: {} })).toEqual(warnings);
  },
);

test.each([false, true])("names an administrator's rule that would be deleted (removal: %s)", async (going) => {
  const foreign = `rule ${OWN} port port="81" protocol="tcp" accept`;
  const host = new FakeHost({
    files: { '/etc/redhat-release': '', [rulesPath('host')]: rulesetOf(params, undefined) },
    commands: [
      prints('systemctl …', 'active'),
      prints('firewall-cmd --get-default-zone', 'public'),
      prints('firewall-cmd …', ['public', ...richRulesOf(params), foreign].join('\n\t')),
    ],
  });
  expect(await firewallProvider.affects?.(host, { params, state: undefined, going })).toEqual([
    expect.stringContaining(`removes '${foreign}'`),
  ]);
});
