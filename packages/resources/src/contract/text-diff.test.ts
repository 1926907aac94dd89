import { structuredPatch } from 'diff';
import fc from 'fast-check';
import { textDiff } from './text-diff.ts';

test('a new text has the diff that the search for one finds', () => {
  const texts = fc.string({ unit: fc.constantFrom('a', ' ', '\n', '\r', '+'), minLength: 1 });
  fc.assert(
    fc.property(texts, (text) => {
      const [hunk] = structuredPatch('', '', '', text).hunks;
      expect(textDiff('', text).diff).toBe(`@@ -0,0 +1,${hunk?.newLines} @@\n${hunk?.lines.join('\n')}`);
    }),
    { numRuns: 1000 },
  );
});
