import { CONTENT_FILTERS } from './file-contents.ts';

test.each(['not_up', 'unhealthy', 'service_failed'])(
  'only a reader of files sees the journal in the error %s',
  (code) => {
    const body = {
      event: 'ended',
      instance: 'shop@a',
      fault: { code, message: 'It failed.', lastLines: ['key=hunter2'] },
    };
    const shown = (mayRead: boolean) =>
      JSON.stringify(CONTENT_FILTERS['runs.events']?.({ body } as never, () => mayRead, {}));
    expect(shown(true)).toContain('hunter2');
    expect(shown(false)).not.toContain('hunter2');
  },
);
