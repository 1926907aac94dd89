import { decide } from './decide.ts';
import { params } from './params.ts';

const [A, B] = ['a'.repeat(40), 'b'.repeat(40)];

/** Decides for `ref`, given what inspect.sh printed on each host. */
const decideOn = (repeats: boolean, ref: string, ...outputs: readonly string[]) =>
  decide(
    'shop',
    params.parse({ git: { repository: '/git/shop', ref }, command: ['serve'] }),
    Object.fromEntries(
      outputs.map((text, index) => [
        `web-${index}`,
        { is: 'value', value: text.split('\n').map((line) => line.split(' ')) },
      ]),
    ),
    { isNew: true, repeats },
  );
const decideFor = (ref: string, ...outputs: readonly string[]) => decideOn(false, ref, ...outputs);

test('a new host gets the commit that the others have resolved', () => {
  expect(decideFor('main', `ref refs/heads/main ${A}\nlisted`, 'unreachable git: not found')).toMatchObject({
    release: A.slice(0, 12),
    ref: A,
  });
});

test('the first release keeps its directory until the branch moves', () => {
  expect(decideFor('main', 'unreachable git: not found')).toMatchObject({ release: 'first', ref: 'main' });
  const deployed = `current first\nrelease first ${A}\nlisted\nref refs/heads/main`;
  expect(decideFor('main', `${deployed} ${A}`)).toMatchObject({ release: 'first', ref: A });
  expect(decideFor('main', `${deployed} ${B}`)).toMatchObject({ release: B.slice(0, 12), ref: B });
});

test('a run that repeats the deployed version keeps the running commit, also for a new host', () => {
  const running = (commit: string) => `current x\nrelease x ${commit}\nlisted\nref refs/heads/main ${B}`;
  expect(decideOn(true, 'main', running(A), 'unreachable git: not found').ref).toBe(A);
  expect(() => decideOn(true, 'main', running(A), running(B))).toThrow('the hosts run different commits');
});

test('an annotated tag stands for its commit', () => {
  expect(decideFor('v1', `ref refs/tags/v1 ${A}\nref refs/tags/v1^{} ${B}\nlisted`).ref).toBe(B);
});

test.each([
  ['an unreachable repository', ['current first\nunreachable timed out'], /cannot tell where "main" points.*timed out/],
  ['a missing ref', [`ref refs/heads/old/main ${A}\nlisted`], /has no branch or tag "main"/],
  ['hosts that disagree', [`ref refs/heads/main ${A}`, `ref refs/heads/main ${B}`], /several commits/],
  ['a hand-made unit', ['foreign /etc/systemd/system/shop.service'], /web-0 already has \/etc/],
])('refuses %s', (_, outputs, message) => {
  expect(() => decideFor('main', ...outputs)).toThrow(message);
});
