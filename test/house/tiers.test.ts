import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { dependencyFinder } from '../runner/dependencies.ts';
import { projectFiles, ROOT } from '../runner/files.ts';
import { ARTIFACTS } from '../runner/host-suites.ts';
import { longJobs } from '../runner/long-jobs.ts';
import { loadPasses } from '../runner/passes.ts';
import { CORE_HOST_SUITES, filesIn, GROUPS, isTestFile } from '../runner/tiers.ts';

const files = projectFiles();
const read = (file: string): string => readFileSync(join(ROOT, file), 'utf8');

test('every test file belongs to exactly one tier', () => {
  const tests = files.filter(isTestFile);
  expect(tests.length).toBeGreaterThan(700);
  expect(GROUPS.flatMap((group) => filesIn(group, files)).toSorted()).toEqual(tests);
});

test("every test file is in a directory that Jest's configuration covers", () => {
  expect(files.filter((file) => isTestFile(file) && file.startsWith('examples/'))).toEqual([]);
});

test('the runner names only suites that exist', () => {
  expect(files).toEqual(expect.arrayContaining([...CORE_HOST_SUITES]));
  expect(filesIn('affected', files)).toEqual(expect.arrayContaining(Object.keys(ARTIFACTS)));
  const jobs = longJobs(files);
  expect(jobs.filter(({ file }) => !files.includes(file))).toEqual([]);
  expect([...loadPasses().keys()].filter((name) => !jobs.some((job) => job.name === name))).toEqual([]);
});

test('every long suite and every host suite has a job', () => {
  const suites = [...filesIn('long', files), ...filesIn('affected', files), ...CORE_HOST_SUITES];
  expect(longJobs(files).map(({ file }) => file)).toEqual(expect.arrayContaining(suites));
});

test('the core host suites need no service that must be built', () => {
  const dependenciesOf = dependencyFinder({ files, read });
  expect(CORE_HOST_SUITES.filter((suite) => dependenciesOf(suite).has('test/artifacts/artifact.ts'))).toEqual([]);
});

test('every property test is awaited, since it would otherwise pass without its result', () => {
  const sources = files.filter((file) => file.endsWith('.ts'));
  expect(sources.filter((file) => /(?<!await )fc\.assert\(/.test(read(file)))).toEqual([]);
});
