import { diagnostic } from '@rolecall/protocol/diagnostic';
import { describeWarning } from '@rolecall/protocol/run-diagnostics';
import { DiagnosticLog } from './diagnostic-log.ts';
import { fromController, report, stopOnWarnings, warn } from './warn.ts';

function command(settings: Partial<Pick<DiagnosticLog, 'isStrict' | 'showsAll'>> = {}) {
  const written: string[] = [];
  const stderr = { write: (text: string) => written.push(text) } as unknown as NodeJS.WriteStream;
  return { stderr, diagnostics: Object.assign(new DiagnosticLog(), settings), printed: () => written.join('') };
}

const COLD = { code: 'shop.cold', message: 'the cache is cold', hint: 'warm it' };
const coldOn = (...hosts: readonly string[]) => describeWarning(COLD, { subject: 'app', hosts });
const ACCEPTED = describeWarning(COLD, { subject: 'db' }, [{ code: 'shop.cold', reason: 'it is a test' }]);
const NOTE = describeWarning({ code: 'playbook_detail', message: 'by the way', hint: 'read on' }, { subject: 'web' });

test('prints a warning once, and again only for other hosts', () => {
  const context = command();
  for (const hosts of [['a'], ['a'], ['a', 'b']]) report(context, [coldOn(...hosts)]);
  expect(context.printed()).toBe(
    ['a', 'b'].map((host) => `warning: app: the cache is cold (${host}) [shop.cold]\n  warm it\n`).join(''),
  );
});

test('shows notes and accepted warnings only with --diff, and never fails on them', () => {
  const contexts = [command({ isStrict: true }), command({ isStrict: true, showsAll: true })];
  for (const context of contexts) report(context, [ACCEPTED, NOTE]);
  expect(contexts.map(({ printed }) => printed())).toEqual([
    '',
    'accepted: db: the cache is cold [shop.cold]\n  reason: it is a test\nnote: web: by the way [playbook_detail]\n  read on\n',
  ]);
  expect(contexts.map(({ diagnostics }) => diagnostics.fails)).toEqual([false, false]);
});

test('stops on a warning only with --fail-on-warning, and prints it first', () => {
  const [lenient, strict] = [command(), command({ isStrict: true })];
  for (const { diagnostics } of [lenient, strict]) diagnostics.add([coldOn('a')]);
  expect(() => stopOnWarnings(lenient)).not.toThrow();
  expect(() => stopOnWarnings(strict)).toThrow('1 warning is not accepted (shop.cold); the plan was not applied');
  expect(strict.printed()).toContain('the cache is cold');
});

test('prints a shared hint once, and limits the warnings that differ for every host', () => {
  const context = command();
  report(
    context,
    Array.from({ length: 25 }, (_, i) => ({ ...coldOn(`h${i}`), message: `${i} misses` })),
  );
  expect(context.printed().split('\n').slice(19)).toEqual([
    'warning: app: 19 misses (h19) [shop.cold]',
    'warning: app: 5 more like these (use --json to show all) [shop.cold]',
    '  warm it',
    '',
  ]);
});

test("escapes control characters, and gives an older controller's warning a code", () => {
  const context = command();
  warn(context, 'query', [diagnostic('shop.bell', 'a\x07', 'b\x07'), fromController('old')]);
  expect(context.printed()).toMatch(
    /^warning: query: a\\x07 \[shop\.bell\]\n {2}b\\x07\nwarning: query: old \[controller_warning\]\n/,
  );
});

test('the site can accept a warning that came before it was evaluated', () => {
  const diagnostics = Object.assign(new DiagnosticLog(), { isStrict: true });
  const stderr = { write: () => true } as never;
  warn({ stderr, diagnostics }, 'git', diagnostic('commit_not_recorded', 'this run will not name a commit'));
  expect(diagnostics.fails).toBe(true);
  diagnostics.release([{ code: 'commit_not_recorded', reason: 'We deploy from an archive' }]);
  expect(diagnostics.fails).toBe(false);
});
