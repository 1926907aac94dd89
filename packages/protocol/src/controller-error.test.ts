import { ControllerError } from './controller-error.ts';
import { Fault } from './outcome.ts';

test('an error that quotes a long input becomes a valid fault, and keeps its reason', () => {
  const input = 'x'.repeat(100_000);
  const error = new ControllerError('bad_query', `column 1 of "${input}": unknown fact`, { hint: input });
  expect(Fault.parse(error.toFault()).message).toMatch(
    /^column 1 of "x+ \[\d+ characters omitted\] x+": unknown fact$/,
  );
});
