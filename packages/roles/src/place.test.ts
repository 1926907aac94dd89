import { placeOf } from './place.ts';

const here = () => placeOf(here);

test('the place of a call is found also where the runtime itself made it, and the limit of stacks stays', () => {
  const limit = Error.stackTraceLimit;
  const direct = here();
  const [indirect] = [0].map(here);
  expect(direct.file).toBe(import.meta.filename);
  expect(indirect).toMatchObject({ file: import.meta.filename, line: direct.line + 1 });
  expect(Error.stackTraceLimit).toBe(limit);
});
