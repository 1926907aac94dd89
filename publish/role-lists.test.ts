import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from './packages.ts';
import { roleLists } from './role-lists.ts';

test.each(roleLists())('%s lists every role (if not, run `npm run generate`)', (path, content) => {
  expect(readFileSync(join(ROOT, path), 'utf8')).toBe(content);
});
