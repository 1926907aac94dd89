import { checkFamilies } from './families.ts';
import { uncheckedPackages } from './packages.ts';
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

test('warns that minimum package versions are not checked on the RHEL family', () => {
  const subject = {
    site: { hosts: { el: {}, deb: {} } },
    uses: [{ use: 'web', role: { needs: { packages: { nginx: '1.22' } } }, hosts: ['el', 'deb'] }],
    measured: { hosts: { el: { facts: { os: { id: 'rocky' } } }, deb: { facts: { os: { id: 'debian' } } } } },
  } as unknown as Subject;
  expect(uncheckedPackages(subject)).toMatchObject([{ code: 'not_measured', host: 'el' }]);
});
