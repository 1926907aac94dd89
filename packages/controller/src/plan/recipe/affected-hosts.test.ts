import * as fc from 'fast-check';
import { affectedHostsOf } from './affected-hosts.ts';

const hosts = ['a', 'b', 'c', 'd', 'e'].map((name) => name as never);
const some = fc.subarray(hosts, { minLength: 1 });
const anyHost = fc.constantFrom(...hosts);

test('includes the departing host in `everybody` but not in `afterwards`, whether or not the site was edited', async () => {
  await fc.assert(
    fc.property(some, some, anyHost, fc.option(anyHost), (listed, applied, host, to) => {
      fc.pre(host !== to);
      const request = { recipe: 'replace' as const, host, to };
      const { everybody, afterwards } = affectedHostsOf(listed, applied, request);
      expect(everybody).toContain(host);
      expect(afterwards.includes(host)).toBe(to === null);
      if (to !== null) expect(afterwards).toContain(to);
      expect(everybody).toEqual([...new Set(everybody)].sort());
      const edited = [...listed.filter((name) => name !== host), ...(to === null ? [host] : [to])];
      expect(affectedHostsOf(edited, applied, request)).toEqual(affectedHostsOf(listed, applied, request));
    }),
  );
});

test('limits a drill to its own hosts', async () => {
  await fc.assert(
    fc.property(some, some, some, (listed, applied, on) => {
      const { everybody, afterwards } = affectedHostsOf(listed, applied, { recipe: 'drill', host: null, to: null, on });
      expect([everybody, afterwards]).toEqual([[...on].sort(), [...on].sort()]);
    }),
  );
});

test("uses the site's hosts for a cluster-wide recipe", () => {
  expect(affectedHostsOf(hosts, [], { recipe: 'backup', host: null, to: null })).toEqual({
    everybody: hosts,
    afterwards: hosts,
  });
});
