import type { HostName } from '@rolecall/protocol';
import { decide, type Situation } from './decide.ts';

const online = { linked: true, revoked: false, lastSeen: 1 };
const offline = { ...online, linked: false };
const own = { host: 'web-1' as HostName, superseded: false, isCopy: false, controller: 'https://ctl:7443' };
const refused = (text: string) => ({ refusal: expect.stringContaining(text) });
const [enroll, keep, repair] = [{ action: 'enroll' }, { action: 'keep' }, { action: 'repair' }];
const taken = refused('another machine is connected as web-1');

test.each<[string, Situation['record'], Situation['enrollment'], object, object]>([
  ['a new machine', undefined, undefined, enroll, enroll],
  ['an interrupted enrollment', { ...offline, lastSeen: null }, undefined, enroll, enroll],
  ['a connected host', online, own, keep, keep],
  ['a host whose agent is stopped', offline, own, repair, enroll],
  ['a rebuilt host', offline, undefined, refused('an offline host is already named web-1'), enroll],
  ['a revoked host', { ...offline, revoked: true }, own, refused('was revoked'), enroll],
  [
    'a host of another controller',
    undefined,
    { ...own, host: null },
    refused('another controller (https://ctl:7443); to move it here, which loses its rollbacks'),
    enroll,
  ],
  [
    'a host with another name',
    undefined,
    { ...own, host: 'old' as HostName },
    refused('already enrolled as old'),
    enroll,
  ],
  [
    'a restored VM of another controller',
    undefined,
    { ...own, host: null, isCopy: true },
    refused('another controller'),
    enroll,
  ],
  ['a clone under a new name', undefined, { ...own, host: 'old' as HostName, isCopy: true }, enroll, enroll],
  ['a clone under the name of its original', online, { ...own, isCopy: true }, taken, taken],
  ['a machine that has been replaced', online, { ...own, superseded: true }, taken, taken],
  ['a second machine with the same name', online, undefined, taken, taken],
])('decides about %s, without and with --replace', (_, record, enrollment, usually, ifReplacing) => {
  expect(decide({ name: 'web-1', record, enrollment, replace: false })).toEqual(usually);
  expect(decide({ name: 'web-1', record, enrollment, replace: true })).toEqual(ifReplacing);
});

test('moves a connected host behind a relay only with --replace', () => {
  const record = { linked: true, revoked: false, lastSeen: 1 };
  const enrollment = { host: 'a', superseded: false, controller: 'https://a', isCopy: false };
  const situation = { name: 'a', record, enrollment, relay: 'east', replace: false } as Parameters<typeof decide>[0];
  expect(decide(situation)).toEqual({ refusal: expect.stringContaining('to move it there, add --replace') });
  expect(decide({ ...situation, replace: true })).toEqual({ action: 'enroll' });
});
