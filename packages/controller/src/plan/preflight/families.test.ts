import { checkFamilies } from './families.ts';
import type { Subject } from './subject.ts';

test.each([
  ['rocky', undefined, []],
  ['rocky', { rhel: 'tested' }, []],
  ['linuxmint', { debian: 'tested' }, []],
  ['rhel', { debian: 'tested' }, [{ code: 'os_not_listed', wanted: 'Debian or Ubuntu' }]],
  ['ubuntu', { rhel: 'tested' }, [{ code: 'os_not_listed', wanted: 'the RHEL family' }]],
  ['almalinux', { rhel: 'untested' }, [{ code: 'os_untested', severity: 'warning' }]],
])('checks %s against the families %j', (id, families, findings) => {
  const subject = {
    site: { hosts: { 'db-1': {} } },
    uses: [{ use: 'cache', role: { needs: { families } }, hosts: ['db-1'] }],
    measured: { hosts: { 'db-1': { facts: { os: { id, version: '9' } } } } },
  } as unknown as Subject;
  expect(checkFamilies(subject)).toMatchObject(findings);
});
