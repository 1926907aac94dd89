import { FakeHost } from '../fake-host.ts';
import { allow, prints } from '../testing/firewall-plan.ts';
import { richRulesOf } from './firewalld.ts';
import { firewallProvider } from './provider.ts';
import { firewall } from './resource.ts';

const params = firewall.params.parse({ name: 'host', ...allow(22) });
const OWN = richRulesOf(params)[0]?.split(' ')[1];
const ZONE = '/etc/firewalld/zones/public.xml';

test.each([
  ['inactive', OWN, [expect.stringContaining(`the rules with ${OWN} stay in ${ZONE}`)]],
  ['inactive', 'priority="5"', []],
  ['active', OWN, []],
])('a removal reports what stays in an %s firewalld that has a rule with %s', async (state, priority, warnings) => {
  const zone = { content: `<zone><rule ${priority}><port port="22" protocol="tcp"/><accept/></rule></zone>` };
  const host = new FakeHost({
    files: { '/etc/redhat-release': { content: '' }, [ZONE]: zone, [`${ZONE}.old`]: zone },
    commands: [prints('systemctl show --property=ActiveState --value firewalld.service', state)],
  });
  expect(await firewallProvider.affects?.(host, { params, state: undefined, going: true })).toEqual(warnings);
});
