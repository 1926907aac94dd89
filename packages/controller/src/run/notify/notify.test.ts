import { chmodSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Notice, sendToProgram } from './notify.ts';

let dir: string;
beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), 'rolecall-notify-'));
});
afterEach(() => rmSync(dir, { recursive: true }));

test('passes a notice as one line of JSON, without going through a shell', async () => {
  const [program, received, touched] = ['tell', 'told', 'touched'].map((name) => join(dir, name)) as [
    string,
    string,
    string,
  ];
  writeFileSync(program, `#!/bin/sh\ncat >${received}.new && mv ${received}.new ${received}\n`);
  chmodSync(program, 0o755);
  const key = `<img src=x onerror=alert(1)>\n=HYPERLINK("x")\x1b]0;x\x07 $(touch ${touched}) \`touch ${touched}\` '; touch ${touched}`;
  const notice: Notice = { event: 'drift', site: 'shop', host: 'db-1', use: 'redis', changes: [`update file ${key}`] };
  await sendToProgram(program, notice);
  const text = readFileSync(received, 'utf8');
  expect(JSON.parse(text)).toEqual(notice);
  expect(text.trim()).not.toMatch(/\p{Cc}/u);
  expect(existsSync(touched)).toBe(false);
});
