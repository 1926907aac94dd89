import type { Host } from '@rolecall/roles';
import { packagingOn } from './packaging.ts';

test("the scripts for the RHEL family call none of Debian's package tools", () => {
  const { scripts } = packagingOn({ facts: { os: { id: 'rocky', version: '9.5' } } } as Host);
  for (const script of Object.values(scripts)) expect(script).not.toMatch(/dpkg|apt-/);
});
