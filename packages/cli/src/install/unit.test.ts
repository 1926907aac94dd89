import * as fc from 'fast-check';
import { dataIn, unitText } from './unit.ts';

const program = ['/opt/node', '/opt/controller.js'];

test('uses StateDirectory for the default data directory', () => {
  const text = unitText({ program, data: '/var/lib/rolecall-controller' });
  expect(text).toContain('\nStateDirectory=rolecall-controller\n');
  expect(text).not.toMatch(/^User=|@[A-Z]+@/m);
  expect(text).toContain(
    '\nExecStart=/opt/node /opt/controller.js --data /var/lib/rolecall-controller serve $SERVE_OPTIONS\n',
  );
});

test('runs as the owner of a custom data directory, with write access only to it', () => {
  const text = unitText({ program, data: '/home/ada/data', uid: 1000 });
  expect(text).toContain('\nReadWritePaths=/home/ada/data\nUser=1000\n');
  expect(text).not.toContain('StateDirectory=');
});

test('round-trips any data directory path', async () => {
  await fc.assert(
    fc.property(fc.string({ minLength: 1 }), (name) => {
      fc.pre(!/[\n\r\u2028\u2029]/.test(name));
      expect(dataIn(unitText({ program, data: `/srv/${name}` }))).toBe(`/srv/${name}`);
    }),
  );
});

test('escapes characters that are special to systemd', () => {
  expect(unitText({ program, data: '/srv/50% $HOME "x"' })).toContain(
    String.raw`--data "/srv/50%% $$HOME \"x\"" serve $SERVE_OPTIONS`,
  );
});
