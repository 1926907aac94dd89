import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

const ROOT = join(import.meta.dirname, '../..');

function matchesIn(packages: string, pattern: RegExp): readonly string[] {
  const files = globSync(`packages/${packages}/src/**/*.{ts,tsx}`, { cwd: ROOT }).filter(
    (file) => !/\.test\.ts$|\/(generated|testing)\//.test(file),
  );
  expect(files.length).toBeGreaterThan(100);
  return files.flatMap((file) =>
    (readFileSync(join(ROOT, file), 'utf8').match(pattern) ?? []).map((text) => `${file}: ${text}`),
  );
}

test('commands are shown with shellLine, which keeps their quoting', () => {
  expect(matchesIn('{web,controller,agent}', /argv\.join\(' '\)/g)).toEqual([]);
});

test('a resource error gets its command as an array', () => {
  expect(matchesIn('{agent,resources}', /\bcommand: .*\.join\(' '\)/g)).toEqual([]);
});

test("the web console's commands have no placeholders", () => {
  expect(matchesIn('web', /(?:[>`']|: )controller [a-z][^<`\n]*? [A-Z]{3,}\b| --[a-z-]+ [A-Z]{3,}\b/g)).toEqual([]);
});
