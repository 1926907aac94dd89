import { stanzasOf } from './packages.ts';
import { installedSiblings } from './sibling-packages.ts';

test('finds the installed packages that apt upgrades together with the exported ones', () => {
  const exported = stanzasOf('Package: passwd\nSource: shadow (1:4.13.1)\n\nPackage: util-linux\n');
  const installed = [
    'installed login shadow',
    'installed passwd shadow',
    'config-files uidmap shadow',
    'installed mount util-linux',
    'installed bash bash',
    '',
  ];
  expect(installedSiblings(exported, installed.join('\n'))).toEqual(['login', 'mount']);
});
