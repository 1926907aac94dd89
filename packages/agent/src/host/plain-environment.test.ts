import { PLAIN_ENVIRONMENT } from './plain-environment.ts';

test("snaps are found, but never hide the system's programs", () => {
  expect(PLAIN_ENVIRONMENT.PATH?.split(':').at(-1)).toBe('/snap/bin');
});
