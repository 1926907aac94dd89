import type { RunEvent } from '@rolecall/protocol';
import { silentView } from './live.ts';
import { planMarkdown } from './plan-markdown.ts';

function planOf(hosts: number, keys: readonly string[], fault: object | null = null) {
  const view = silentView();
  const ids = Array.from({ length: hosts }, (_, index) => `app@web-${index + 1}`);
  const differences = [{ how: 'text', property: 'content', diff: '@@ -1 +1 @@\n-password=hunter2\n+x\n', cut: false }];
  const changes = keys.map((key, index) => ({
    index,
    kind: 'file',
    key,
    action: 'update',
    differences,
    source: { file: 'site.ts', line: 1, column: 1 },
  }));
  const events = [
    { event: 'created', run: 'run-1', site: 'shop', mode: 'plan', intent: { is: 'converge' } },
    { event: 'graph', instances: ids.map((instance) => ({ instance, after: [], job: null })) },
    ...ids.map((instance) => ({
      event: 'planned',
      instance,
      outcome: fault ? 'failed' : 'changed',
      changes,
      okCount: 0,
      warnings: [],
      fault,
    })),
  ] as RunEvent[];
  for (const [index, body] of events.entries()) view.see({ seq: index + 1, at: 0, body });
  return view.end();
}

test('hosts are grouped, and contents appear only on request', () => {
  const plan = planOf(300, ['/etc/app']);
  expect(planMarkdown(plan, false)).toContain(' app@web-[1-300]\n   ~ file /etc/app  site.ts:1:1  (content)\n');
  expect(planMarkdown(plan, false)).not.toContain('hunter2');
  expect(planMarkdown(plan, true)).toContain('hunter2');
});

test('a failure is shown without the output of the host', () => {
  const text = planMarkdown(planOf(1, [], { code: 'failed', message: 'hunter2' }), false);
  expect(text).toContain('1 instance failed');
  expect(text).not.toContain('hunter2');
});

test('text from a host stays inside its code block', () => {
  expect(planMarkdown(planOf(1, ['x\n````\n/merge @all']), false)).toMatch(
    /\n`````text\n( .*\n)+ \/merge @all.*\n`````\n/,
  );
});

test('a large plan fits into a comment, and keeps its totals', () => {
  const text = planMarkdown(
    planOf(
      1,
      Array.from({ length: 700 }, (_, index) => `/${index}${'é'.repeat(90)}`),
    ),
    false,
  );
  expect(Buffer.byteLength(text)).toBeLessThan(65_536);
  expect(text).toMatch(/700 to change.*\d+ more lines/s);
});
