import type { Host } from '@rolecall/roles';
import { ansibleFacts } from './facts.ts';

const UBUNTU = { id: 'ubuntu', version: '26.04', codename: 'resolute' };
const factsWith = (os: object) => ansibleFacts({ name: 'web-1', facts: { os: { ...UBUNTU, ...os } } as Host['facts'] });

test.each([
  ['resolute', { major: 3, minor: 14 }],
  ['unreleased', { major: 3 }],
])('the Python version of %s is %j', (codename, version) => {
  expect(factsWith({ codename }).ansible_python).toEqual({ version });
});

test.each([
  [true, 'enabled'],
  [false, 'disabled'],
  [undefined, 'unknown'],
])('if the agent reports AppArmor as %s, its status is %s', (apparmor, status) => {
  expect(factsWith({ apparmor }).ansible_apparmor).toEqual({ status });
});
