import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from '../runner/files.ts';
import { checkSamples } from './samples/check.ts';
import { samplesIn } from './samples/extract.ts';

const PAGES = globSync(['*.md', 'docs/**/*.md', '{packages,roles,examples}/*/*.md'], { cwd: ROOT });
const samples = PAGES.flatMap((page) => samplesIn(page, readFileSync(join(ROOT, page), 'utf8')));

/** Shows that the context that a fragment gets does not hide its mistakes. */
const MISTAKES = [
  ["file('/etc/motd', { contents: 'Hello' })", "'contents' does not exist"],
  ["redis.on('db-1', {})", "'password' is missing"],
  ["redis.on('db-1', { maxMemry: '1GiB', … })", "'maxMemry' does not exist"],
  ["redis.on('db-1', { maxMemory: true, … })", 'is not assignable'],
  ['rollout: { canaries: 1 }', "'canaries' does not exist"],
  ['unheardOf: { canary: 1 }', 'addToPropertyOwners'],
  ['return [pkg(host.nam)];', "'nam' does not exist"],
  ["import { file } from '@rolecall/roles'; pkg('nginx');", "Cannot find name 'pkg'"],
  ["pkg('nginx';", "')' expected"],
].map(([code = '', message = ''], index) => ({ page: `mistake-${index}.md`, code, message }));

let errors: readonly string[];
beforeAll(async () => {
  const wrong = MISTAKES.flatMap(({ page, code }) => samplesIn(page, `# Title\n\n\`\`\`ts\n${code}\n\`\`\`\n`));
  errors = await checkSamples([...samples, ...wrong]);
});

test('every TypeScript sample type-checks, given the names in samples/context.ts', () => {
  expect(samples.length).toBeGreaterThan(200);
  expect(errors.filter((error) => !error.startsWith('mistake-'))).toEqual([
    // This sample shows that `t.todo` does not compile.
    expect.stringMatching(/^docs\/how-to\/ansible\/import-ansible-playbooks\.md:.* has no equivalent.* type 'never'/),
  ]);
});

test.each(MISTAKES)('rejects $code', ({ page, message }) => {
  expect(errors.filter((error) => error.startsWith(`${page}:4: `)).join('\n')).toContain(message);
});
