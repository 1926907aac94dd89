import { structuredPatch } from 'diff';
import * as fc from 'fast-check';
import { textDiff } from './text-diff.ts';

test('gives the same diff for a new file as the diff library', async () => {
  const texts = fc.string({ unit: fc.constantFrom('a', ' ', '\n', '\r', '+'), minLength: 1 });
  await fc.assert(
    fc.property(texts, (text) => {
      const [hunk] = structuredPatch('', '', '', text).hunks;
      expect(textDiff('', text).diff).toBe(`@@ -0,0 +1,${hunk?.newLines} @@\n${hunk?.lines.join('\n')}`);
    }),
    { numRuns: 1000 },
  );
});
