import { propertiesFor } from './version.ts';

test('only an old systemd loses the properties that it would reject', () => {
  const properties = ['Type=exec', 'KillMode=mixed', 'OOMPolicy=continue'];
  expect(propertiesFor(239, properties)).toEqual(['KillMode=mixed']);
  expect(propertiesFor(252, properties)).toEqual(properties);
});
