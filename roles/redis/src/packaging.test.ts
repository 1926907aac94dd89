import type { Host } from '@rolecall/roles';
import { packagingOn } from './packaging.ts';

test("the scripts for the RHEL family call none of Debian's package tools", () => {
  const { scripts } = packagingOn({ facts: { os: { id: 'rocky', version: '9.5' } } } as Host);
  for (const script of Object.values(scripts)) expect(script('redis')).not.toMatch(/dpkg|apt-/);
});

test.each(['debian', 'rocky'])("the scripts of queries fit into a query's argument on %s", (id) => {
  const { findExisting, installation } = packagingOn({ facts: { os: { id, version: '12' } } } as Host).scripts;
  for (const script of [findExisting, installation]) expect(script('valkey').length).toBeLessThanOrEqual(4096);
});
