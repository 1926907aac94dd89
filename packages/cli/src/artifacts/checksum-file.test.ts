import { checksumIn } from './checksum-file.ts';

const [A, B, LONG] = ['a'.repeat(64), 'b'.repeat(64), 'c'.repeat(128)];

test.each([
  ['only a checksum', `${A}\n`, A],
  ['SHA-512 in upper case', LONG.toUpperCase(), LONG],
  ['one entry with another name', `${A} other`, A],
  ['several entries', `${B}  app.tgz.sig\n${A}  app.tgz\n${B}  my-app.tgz\n`, A],
  ['binary mode, directories and CRLF', `${B} *./other.tgz\r\n${A} *./app.tgz\r\n`, A],
  ['the BSD format with a signature', `Hash: SHA256\n\nSHA256 (other) = ${B}\nSHA256 (app.tgz) = ${A}\n`, A],
  ['no entry for the file', `${A}  one\n${B}  two\n`, undefined],
  ['SHA-1', `${'a'.repeat(40)}  app.tgz`, undefined],
  ['an error page', `<html>${A}</html>`, undefined],
])('reads a file with %s', (_, text, expected) => {
  expect(checksumIn(text, 'app.tgz')).toBe(expected);
});
