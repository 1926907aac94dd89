import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

const ROOT = join(import.meta.dirname, '../..');

/** Code that is followed by an error message. Commander prints an `InvalidArgumentError` as a second sentence. */
const OPENINGS = [
  /new (?!InvalidArgument)\w*Error\(/,
  /\b(?:refuse|misuse|commandFailed|runChecked)\(/,
  /\bmessage(?::| =)/,
].map(({ source }) => source);
/** An error code or a host may come first. */
const FIRST_WORD = new RegExp(`(?:${OPENINGS.join('|')})\\s*(?:'?\\w+'?,\\s*)?['"\`]([A-Z][a-z]*)[ :']`, 'g');
const PROPER_NOUN =
  /^(Ansible|Cassandra|Compose|Debian|Docker|Elasticsearch|Helm|Kubernetes|Patroni|Prometheus|Redis|Rolecall|Sentinel)$/;

const capitalizedIn = (source: string): readonly string[] =>
  [...source.matchAll(FIRST_WORD)].map(([, word = '']) => word).filter((word) => !PROPER_NOUN.test(word));

test.each([
  ["new ControllerError(\n  'no_site',\n  `No site is applied`)", ['No']],
  ["runChecked(host, 'Failed to mount', command)", ['Failed']],
  ["refuse('Docker is not running'); new Error('SSH failed'); new Error('cannot read it. Try again.')", []],
])('finds the capitalized messages in %j', (source, words) => {
  expect(capitalizedIn(source)).toEqual(words);
});

test('error messages start in lowercase, so that they can follow a prefix', () => {
  // The web console shows its own messages without a prefix.
  const files = globSync('{packages,roles}/*/src/**/*.ts', { cwd: ROOT }).filter(
    (file) => !/\.test\.ts$|\/(generated|testing)\/|^packages\/web\//.test(file),
  );
  expect(files.length).toBeGreaterThan(1_000);
  const found = files.flatMap((file) =>
    capitalizedIn(readFileSync(join(ROOT, file), 'utf8')).map((word) => `${file}: ${word}`),
  );
  expect(found).toEqual([]);
});

test('no role advises a destroy, which would also remove the other roles of the site', () => {
  const files = globSync('roles/*/src/**/*.{ts,sh}', { cwd: ROOT });
  expect(files.filter((file) => readFileSync(join(ROOT, file), 'utf8').includes('controller destroy'))).toEqual([]);
});
