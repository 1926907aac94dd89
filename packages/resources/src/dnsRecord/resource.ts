import { secretsIn } from '@rolecall/protocol/secret-marker';
import { z } from 'zod';
import { defineKind, type ParamsOf } from '../contract/kind.ts';
import { absolutePath } from '../contract/schema.ts';
import { whyNotValue } from './why-not-value.ts';

const value = z
  .string()
  .min(1)
  .max(4000)
  .regex(/^[^\p{Cc}]*$/u, 'must not contain line breaks or other control characters')
  .refine((text) => secretsIn(text).length === 0, 'must not contain a secret, because DNS records are public');

export const dnsRecord = defineKind({
  kind: 'dnsRecord',
  summary: 'A record on your own name server, set by dynamic updates (RFC 2136), which BIND and others accept.',
  params: z
    .strictObject({
      name: z
        .string()
        .max(253)
        .regex(
          /^(\*\.)?[a-z0-9_]([a-z0-9_-]{0,61}[a-z0-9_])?(\.[a-z0-9_]([a-z0-9_-]{0,61}[a-z0-9_])?)+$/,
          'must be a full lowercase name without a trailing dot, such as db.example.com',
        )
        .describe('The full name: `db.example.com`. The name and the type are its key.'),
      type: z
        .enum(['A', 'AAAA', 'CAA', 'CNAME', 'MX', 'NS', 'PTR', 'SRV', 'TXT'])
        .default('A')
        .describe('The type of the record.'),
      values: z
        .array(value)
        .min(1)
        .max(100)
        .describe(
          'All values of the name, as in a zone file: `10 mail.example.com` for MX, `0 5 5060 sip.example.com` for SRV. Write full names, and TXT without quotes.',
        ),
      ttl: z.int().min(0).max(2_147_483_647).default(300).describe('How many seconds others may cache an answer.'),
      server: z
        .string()
        .max(253)
        .regex(/^[A-Za-z0-9:][A-Za-z0-9:.-]*$/, 'must be an IP address or a host name')
        .describe('The primary server of the zone, which accepts updates.'),
      port: z.int().min(1).max(65_535).default(53).describe('Its port.'),
      keyFile: absolutePath
        .optional()
        .describe(
          'A file with the key for updates (TSIG), as written by `tsig-keygen`. Without it, updates are not signed.',
        ),
    })
    .check(({ value: { type, values }, issues }) => {
      for (const [index, entry] of values.entries()) {
        const message = whyNotValue(type, entry);
        if (message !== undefined) issues.push({ code: 'custom', input: entry, path: ['values', index], message });
      }
      if (type === 'CNAME' && values.length > 1) {
        issues.push({
          code: 'custom',
          input: values,
          path: ['values'],
          message: 'a CNAME record must have exactly one value',
        });
      }
    }),
  key: ({ name, type }) => `${name}/${type}`,
  alongside: () => ({}),
  example: `dnsRecord('db.example.com', { values: [host.address], server: '10.0.0.53', keyFile: '/etc/dns-updates.key' })`,
  holdsData: false,
  notes: [
    'Changing `server` or `port` leaves the record on the old server, with a warning.',
    'Needs the package bind9-dnsutils.',
    'Store the key as a secret, and declare its file with mode 0600 before the record: `key "updates" { algorithm hmac-sha256; secret "…"; };`. It never appears in process lists, plans or logs.',
    'Other values of the name are replaced, so one host must declare all of them: `values: peers.map((peer) => peer.address)`.',
    'Removing it deletes the values that it declared. Values that others added since stay.',
    'If the server does not respond, the plan notes that next to the values it would set, because the same site may be about to set up the server.',
    'A CNAME cannot coexist with other records of the same name. Such a change is rejected, because the server would silently ignore it.',
    'An answer that comes from a wildcard does not count as the record. Once a name has a record, the wildcard no longer covers it for any type.',
    'Delegations and their glue records are supported. Other records below a delegation or a DNAME are refused, because the server would never serve them.',
    'The NS records of a zone itself can be replaced, but the last one cannot be removed.',
    'Tested with BIND 9.18.',
  ],
});

export type DnsRecordParams = ParamsOf<typeof dnsRecord>;
