import { X509Certificate } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { REVISION_OF_ADDRESSES } from '@rolecall/protocol/limits';
import { Command } from 'commander';
import { addServeOptions, controllerOptions } from '../../packages/cli/src/options/serve-options.ts';
import { enrolled, HELLO, RawAgentConnection } from '../../packages/controller/src/testing/live-agent.ts';
import { LiveController } from '../../packages/controller/src/testing/live-controller.ts';

const advertisedBy = (...args: readonly string[]) =>
  controllerOptions(addServeOptions(new Command()).parse(args, { from: 'user' }).opts()).advertise;

test('accepts repeated and comma-separated --advertise values', () => {
  expect(advertisedBy('--advertise', 'ctl.example,10.0.0.5', '--advertise', '[::1]')).toBe('ctl.example,10.0.0.5,::1');
});

test.each(['https://ctl.example', 'ctl.example:7443', 'a,,b', '10.0.0.500'])('rejects --advertise %s', (name) => {
  expect(() => advertisedBy('--advertise', name)).toThrow('invalid --advertise');
});

test('keeps earlier addresses in the certificate, and sends the list only to agents that support it', async () => {
  const options = { advertise: 'old.example,192.0.2.1,2001:db8::1' };
  const live = await LiveController.open(options);
  try {
    const host = await enrolled(live, 'web-1');
    await live.stop();
    options.advertise = 'new.example,2001:db8::1';
    await live.start();
    const { subjectAltName = '' } = new X509Certificate(readFileSync(join(live.data, 'ca/server.crt')));
    expect(subjectAltName.match(/\w+\.example|192\.0\.2\.1|2001:\w+/g)?.sort()).toEqual([
      '192.0.2.1',
      '2001:DB8',
      'new.example',
      'old.example',
    ]);
    const learned = async (max: number) => {
      const link = await RawAgentConnection.open(live, host);
      link.send({ ...HELLO, revision: { min: 1, max } });
      const { addresses } = await link.next('welcome');
      await link.close();
      return addresses;
    };
    expect(await learned(REVISION_OF_ADDRESSES - 1)).toBeUndefined();
    expect(await learned(REVISION_OF_ADDRESSES)).toEqual([
      `https://new.example:${live.port}`,
      `https://[2001:db8::1]:${live.port}`,
    ]);
  } finally {
    await live.close();
  }
});
