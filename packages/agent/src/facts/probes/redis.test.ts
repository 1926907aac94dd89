import { type AddressInfo, createServer, type Server, type Socket } from 'node:net';
import { Answer } from '@rolecall/protocol';
import * as fc from 'fast-check';
import { answerAsk } from './answer-ask.ts';
import { isReadOnlyRedisCommand } from './redis-commands.ts';
import { decodeReply, encodeCommand } from './resp.ts';

const PASSWORD = 'canary-5f3a';
const MARKER = '\u{E000}secret:redis/password\u{E001}';

let server: Server;
let port: number;
let received: string;

/** Starts a server that checks AUTH like Redis 7 and sends the same reply to every other command. */
async function startRedis(answers: string, password: string | undefined = PASSWORD): Promise<void> {
  received = '';
  server = createServer((socket) => {
    socket.on('error', () => undefined);
    socket.on('data', (chunk) => {
      received += chunk;
      for (const command of commandsIn(chunk as Buffer)) socket.write(replyTo(command, answers, password));
    });
  });
  await listen();
}

async function listen(): Promise<void> {
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  port = (server.address() as AddressInfo).port;
}

function commandsIn(bytes: Buffer): readonly (readonly string[])[] {
  const commands: (readonly string[])[] = [];
  for (let end = 0; end < bytes.length;) {
    const next = decodeReply(bytes, end);
    if (next === undefined) break;
    commands.push(next.reply as readonly string[]);
    end = next.end;
  }
  return commands;
}

function replyTo(command: readonly string[], answers: string, password: string | undefined): string {
  if (command[0] !== 'AUTH') return answers;
  if (password === undefined)
    return '-ERR AUTH <password> called without any password configured for the default user. Are you sure your configuration is correct?\r\n';
  return command[1] === password ? '+OK\r\n' : `-WRONGPASS invalid username-password pair (${command[1]})\r\n`;
}

afterEach(() => server?.close());

const redis = async (words: string[]): Promise<Answer> =>
  Answer.parse(
    await answerAsk({ ask: 'redis', port, words, timeoutMs: 1000, password: MARKER }, (text) =>
      text.replace(MARKER, PASSWORD),
    ),
  );

test('decodes strings, numbers, nulls and nested arrays', async () => {
  await startRedis('*4\r\n$6\r\nmaster\r\n:3129659\r\n$-1\r\n*1\r\n*2\r\n$9\r\n127.0.0.1\r\n$4\r\n6380\r\n');
  expect(await redis(['ROLE'])).toEqual({ is: 'value', value: ['master', 3129659, null, [['127.0.0.1', '6380']]] });
  expect(received).toBe(encodeCommand(['AUTH', PASSWORD]) + encodeCommand(['ROLE']));
});

test('works with a server that has no password yet', async () => {
  await startRedis('+PONG\r\n', undefined);
  expect(await redis(['PING'])).toEqual({ is: 'value', value: 'PONG' });
});

test('a wrong password is unknown and is not leaked in the reason', async () => {
  await startRedis('+PONG\r\n', 'another');
  const answer = await redis(['PING']);
  expect(answer).toMatchObject({ is: 'unknown', reason: expect.stringContaining('rejected the password: WRONGPASS') });
  expect(JSON.stringify(answer)).not.toContain(PASSWORD);
});

test('a missing password is unknown, with the error from Redis', async () => {
  await startRedis('-NOAUTH Authentication required.\r\n');
  const answer = await answerAsk({ ask: 'redis', port, words: ['PING'], timeoutMs: 1000 }, (text) => text);
  expect(answer).toEqual({
    is: 'unknown',
    reason: `Redis on 127.0.0.1:${port} returned an error: NOAUTH Authentication required.`,
  });
});

test('hides password settings, and our own password wherever it appears', async () => {
  const pairs = ['requirepass', 'other-1', 'masterauth', 'other-2', 'maxmemory', '268435456', 'dir', `/x/${PASSWORD}`];
  await startRedis(encodeCommand(pairs));
  expect(await redis(['CONFIG', 'GET', '*'])).toEqual({
    is: 'value',
    value: ['requirepass', '(hidden)', 'masterauth', '(hidden)', 'maxmemory', '268435456', 'dir', '/x/(hidden)'],
  });
});

test('an unmonitored Sentinel primary is absent, and NOQUORUM is a value', async () => {
  await startRedis('-ERR No such master with that name\r\n');
  expect(await redis(['SENTINEL', 'MASTER', 'main'])).toEqual({
    is: 'absent',
    reason: `Sentinel on 127.0.0.1:${port} does not monitor main`,
  });
  server.close();
  await startRedis('-NOQUORUM 1 usable Sentinels. Not enough available Sentinels to reach the specified quorum\r\n');
  expect(await redis(['SENTINEL', 'CKQUORUM', 'main'])).toMatchObject({
    is: 'value',
    value: expect.stringMatching(/^NOQUORUM/),
  });
});

test.each([
  [['SET', 'a', 'b']],
  [['CONFIG', 'SET', 'maxmemory', '1']],
  [['CONFIG', 'REWRITE']],
  [['SENTINEL', 'FAILOVER', 'main']],
  [['SENTINEL']],
  [['CLUSTER', 'RESET']],
  [['FLUSHALL']],
  [['PING\r\nFLUSHALL']],
  [['INFO', ...'123456789']],
])('refuses %j without sending anything', async (words) => {
  await startRedis('+OK\r\n');
  expect(await redis(words)).toMatchObject({
    is: 'unknown',
    reason: expect.stringContaining('read-only Redis command'),
  });
  expect(received).toBe('');
});

test('accepts read-only commands in lowercase', () => {
  expect(isReadOnlyRedisCommand(['config', 'get', 'maxmemory'])).toBe(true);
  expect(isReadOnlyRedisCommand(['sentinel', 'get-master-addr-by-name', 'main'])).toBe(true);
  expect(isReadOnlyRedisCommand(['info', 'replication'])).toBe(true);
});

describe('when the server is not Redis', () => {
  const startServer = async (behavior: (socket: Socket) => void): Promise<void> => {
    server = createServer((socket) => {
      socket.on('error', () => undefined);
      behavior(socket);
    });
    await listen();
  };

  test('a closed port is absent', async () => {
    await startServer(() => undefined);
    await new Promise((resolve) => server.close(resolve));
    expect(await redis(['PING'])).toEqual({ is: 'absent', reason: `nothing is listening on 127.0.0.1:${port}` });
  });

  test('a timeout, another protocol, a reset and an oversized reply are unknown', async () => {
    const reasons: [(socket: Socket) => void, string][] = [
      [() => undefined, 'timed out after 1000 ms'],
      [(socket) => socket.write('HTTP/1.1 400 Bad Request\r\n\r\n'), 'does not speak the Redis protocol'],
      [(socket) => socket.destroy(), 'connection reset by peer|closed the connection without responding'],
      [(socket) => socket.write(`$999999999\r\n${'x'.repeat(200_000)}`), 'the reply exceeds 128 KiB'],
      [(socket) => socket.write('*1\r\n'.repeat(50)), 'nested more than 8 levels deep'],
    ];
    for (const [behavior, reason] of reasons) {
      await startServer(behavior);
      expect(await redis(['PING'])).toMatchObject({
        is: 'unknown',
        reason: expect.stringMatching(reason),
      });
      server.close();
    }
  });
});

test('round-trips a command, and treats any prefix of it as incomplete', async () => {
  const words = fc.array(fc.string({ unit: 'grapheme' }), { minLength: 1 });
  await fc.assert(
    fc.property(words, fc.nat(), (given, cutAt) => {
      const bytes = Buffer.from(encodeCommand(given));
      expect(decodeReply(bytes)).toEqual({ reply: given, end: bytes.length });
      expect(decodeReply(bytes.subarray(0, cutAt % bytes.length))).toBeUndefined();
    }),
  );
});
