import { secretMarker } from '@rolecall/protocol/secret-marker';
import * as fc from 'fast-check';
import { kinds } from '../kinds.ts';
import { forServer, fromServer, normal } from './record-data.ts';

const text = fc.string({ unit: 'binary', minLength: 1, maxLength: 900 }).filter((value) => !/\p{Cc}/u.test(value));

test('round-trips any TXT value through one line of quoted strings', async () => {
  await fc.assert(
    fc.property(text, (value) => {
      const written = forServer('TXT', value);
      expect(written).toMatch(/^"[^"\n]*"( "[^"\n]*")*$/);
      expect(fromServer('TXT', written)).toBe(Buffer.from(value).toString('utf8'));
    }),
  );
});

test.each([
  ['AAAA', 'FD00:0::0005', 'fd00::5', 'fd00::5'],
  ['CNAME', 'WWW.Example.com.', 'www.example.com', 'www.example.com.'],
  ['MX', '010  mail.example.com', '10 mail.example.com', '10 mail.example.com.'],
  ['MX', '0 .', '0 .', '0 .'],
  ['CAA', '0  issue "ca.example"', '0 issue "ca.example"', '0 issue "ca.example"'],
] as const)('normalises %s %s to %s', (type, written, known, sent) => {
  expect(normal(type, written)).toBe(known);
  expect(forServer(type, written)).toBe(sent);
});

const record = { name: 'db.example.com', values: ['10.0.0.1'], server: '10.0.0.53' };
test.each([
  [{ name: 'db.example.com.' }, 'must be a full lowercase name without a trailing dot'],
  [{ name: 'db' }, 'must be a full lowercase name'],
  [{ values: ['fd00::5'] }, 'invalid A value "fd00::5": expected an address such as 10.0.0.5'],
  [{ type: 'MX', values: ['mail.example.com'] }, 'expected a preference and a name: 10 mail.example.com'],
  [{ type: 'SRV', values: ['0 5 70000 a.example'] }, 'expected priority, weight, port and a name'],
  [{ type: 'CNAME', values: ['a.example', 'b.example'] }, 'a CNAME record must have exactly one value'],
  [{ type: 'TXT', values: ['a\nupdate delete example.com. NS'] }, 'must not contain line breaks'],
  [{ type: 'TXT', values: [secretMarker('dns/key' as never)] }, 'must not contain a secret'],
  [{ server: '10.0.0.53 54' }, 'must be an IP address or a host name'],
])('rejects %j: %s', (invalid, message) => {
  const known = kinds.dnsRecord.params.safeParse({ ...record, ...invalid });
  expect(known.error?.issues.map((issue) => issue.message).join()).toContain(message);
});
