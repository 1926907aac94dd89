import { type Applied, type Data, orderOf, placementChanges, refuseLoss, unverifiedCopies } from './change.ts';
import { type Placement, placementOf } from './placement.ts';

const services = ['front', 'store'];
const place = (mode: 'single' | 'ha' | 'scaled', hosts: readonly string[], where: Placement = {}) =>
  placementOf({ mode, services, hosts, place: where });

describe('placement', () => {
  test('puts every service on every host, except in scaled mode', () => {
    expect(place('single', ['a'])).toEqual({ front: ['a'], store: ['a'] });
    expect(place('ha', ['a', 'b', 'c']).store).toEqual(['a', 'b', 'c']);
    expect(place('scaled', ['a', 'b'], { front: ['a'], store: ['b', 'a'] })).toEqual({
      front: ['a'],
      store: ['a', 'b'],
    });
  });

  test.each<[string, Parameters<typeof place>, RegExp]>([
    ['two hosts for single', ['single', ['a', 'b']], /requires exactly one host, but got 2/],
    ['two hosts for ha', ['ha', ['a', 'b']], /at least three.* \(got 2\)/],
    ['four hosts for ha', ['ha', ['a', 'b', 'c', 'd']], /so that there is always a majority \(got 4\)/],
    ['a service that runs nowhere', ['scaled', ['a'], { front: ['a'] }], /no hosts for store/],
    ['a host without a service', ['scaled', ['a', 'b'], { front: ['a'], store: ['a'] }], /b would run no service/],
    [
      'an unknown service',
      ['scaled', ['a'], { frnt: ['a'] }],
      /unknown service frnt: the services are front and store/,
    ],
    [
      'an unknown host',
      ['scaled', ['a'], { front: ['a'], store: ['z'] }],
      /refers to z, which is not one of this role's hosts/,
    ],
    [
      'a placement when every service runs on every host',
      ['single', ['a'], { front: ['a'] }],
      /`place` requires the mode scaled/,
    ],
  ])('rejects %s', (_, given, message) => {
    expect(() => place(...given)).toThrow(message);
  });
});

const all = (mode: Applied['mode'], ...hosts: readonly string[]): Applied => ({
  mode,
  placement: { front: hosts, store: hosts },
});
const scaled: Applied = { mode: 'scaled', placement: { front: ['a'], store: ['b'] } };

describe('a placement change', () => {
  test('produces warnings only if something changed', () => {
    expect(placementChanges([all('ha', 'a', 'b', 'c')], scaled)).toEqual([
      'front will run on a instead of a, b, c, and will be unavailable whenever that host is down [code: service_loses_redundancy]',
      'store will run on b instead of a, b, c, and will be unavailable whenever that host is down [code: service_loses_redundancy]',
    ]);
    expect(placementChanges([scaled], all('ha', 'a', 'b'))).toContain(
      'front will run on a, b instead of a [code: service_moves]',
    );
    expect(placementChanges([scaled], scaled)).toEqual([]);
    expect(placementChanges([], scaled)).toEqual([]);
  });

  test('updates new hosts first and hosts that lose a service last', () => {
    expect(orderOf(['a', 'b', 'c'], [all('single', 'a')], scaled)).toEqual(['b', 'c', 'a']);
    expect(orderOf(['a', 'b'], [], scaled)).toEqual(['a', 'b']);
  });

  const loss = (before: Applied, next: Applied, data: Data) => () =>
    refuseLoss({ name: 'app', keeping: ['store'] }, { before: [before], appliedOn: [], data }, next);
  const lossWithoutRecords = (appliedOn: readonly string[], next: Applied, data: Data) => () =>
    refuseLoss({ name: 'app', keeping: ['store'] }, { before: [], appliedOn, data }, next);

  test('is rejected if a service would start without its data, even if the old host was removed', () => {
    expect(loss(all('single', 'a'), scaled, { a: ['store'], b: [] })).toThrow(
      'service store of app would start empty on b: its data is on a.',
    );
    expect(loss(scaled, all('single', 'a'), { a: [] })).toThrow(/its data may be on b/);
  });

  test('is rejected if the previous hosts are all replaced or offline', () => {
    expect(lossWithoutRecords(['a'], all('single', 'b'), { b: [] })).toThrow(
      /may be on a.*copy \/var\/lib\/app\/store to b/,
    );
    expect(lossWithoutRecords(['a'], all('single', 'b'), {})).toThrow(/may be on a/);
    expect(lossWithoutRecords(['a'], scaled, { b: [] })).toThrow(/may be on a/);
    expect(lossWithoutRecords(['a'], all('single', 'b'), { b: ['store'] })).not.toThrow();
    expect(lossWithoutRecords([], all('single', 'b'), { b: [] })).not.toThrow();
  });

  test('is allowed if an offline host keeps its service', () => {
    expect(lossWithoutRecords(['a'], all('single', 'a'), {})).not.toThrow();
    expect(loss(scaled, scaled, { a: [] })).not.toThrow();
  });

  test('is allowed if a target host has the data or there is no data', () => {
    expect(loss(all('single', 'a'), all('ha', 'a', 'b', 'c'), { a: ['store'], b: [], c: [] })).not.toThrow();
    expect(loss(all('single', 'a'), scaled, { a: ['store'], b: ['store'] })).not.toThrow();
    expect(loss(all('single', 'a'), scaled, { a: [], b: [] })).not.toThrow();
  });
});

test('warns if a service moves to files that may be an old copy of its data', () => {
  const warnings = (before: readonly Applied[], appliedOn = ['a']) =>
    unverifiedCopies(['store'], { before, appliedOn, data: { a: ['store'], b: ['store'] } }, scaled);
  for (const before of [[all('single', 'a')], []])
    expect(warnings(before)).toEqual([
      expect.stringMatching(/already on b .* its data on a\] \[code: service_data_unverified\]$/),
    ]);
  expect([warnings([scaled]), warnings([all('ha', 'a', 'b', 'c')]), warnings([], [])].flat()).toEqual([]);
});
