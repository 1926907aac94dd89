import { identityAction, type Situation } from './identity.ts';

const own = { host: 'web-1', superseded: false, isCopy: false };
const managed: Situation = {
  ...{ name: 'web-1', data: '/state', identity: own },
  ...{ isInUse: true, isCertified: true, isRevoked: false, replace: false },
};

test.each<[string, Partial<Situation>, string]>([
  ['a managed host', {}, 'keep'],
  ['a new host', { identity: undefined, isInUse: false, isCertified: false }, 'enroll'],
  ['a host whose certificate has expired', { isCertified: false }, 'renew'],
  ['a revoked host without roles', { isInUse: false, isCertified: false, isRevoked: true }, 'renew'],
])('%s needs no confirmation', (_, change, action) => {
  expect(identityAction({ ...managed, ...change })).toBe(action);
});

test.each<[string, Partial<Situation>, string]>([
  ['already manages another machine as web-1', { identity: undefined }, 'enroll'],
  ['already manages another machine as web-1', { identity: { ...own, superseded: true } }, 'renew'],
  ['a copy or a restore of web-1', { identity: { ...own, isCopy: true } }, 'renew'],
  ['another state directory than /state', { identity: { ...own, host: null }, isInUse: false }, 'renew'],
  ['another state directory than /state', { identity: { ...own, host: null, isCopy: true } }, 'enroll'],
  ['already managed as db-1', { identity: { ...own, host: 'db-1' }, isInUse: false }, 'renew'],
  ['a copy of db-1', { identity: { ...own, host: 'db-1', isCopy: true }, isInUse: false }, 'enroll'],
  ['web-1 was revoked', { isCertified: false, isRevoked: true }, 'renew'],
])('"%s" needs --replace (%j)', (message, change, action) => {
  expect(() => identityAction({ ...managed, ...change })).toThrow(new RegExp(`${message}.*--replace web-1$`));
  expect(identityAction({ ...managed, ...change, replace: true })).toBe(action);
});
