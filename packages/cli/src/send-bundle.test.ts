import { sendAhead } from './send-bundle.ts';

const bundled = Promise.resolve({ ok: true, hash: 'abc', hints: [], content: async () => new Uint8Array() } as never);
const never = new Promise<never>(() => {});

function controller(respond: (verb: string) => Promise<unknown>) {
  const calls: string[] = [];
  const signals: AbortSignal[] = [];
  const record = (verb: string, _: unknown, signal: AbortSignal) => {
    calls.push(verb);
    signals.push(signal);
    return respond(verb);
  };
  const putBlob = (_: string, content: unknown, signal: AbortSignal) => record('put', content, signal);
  return { client: { call: record, putBlob } as never, calls, signals };
}

test('uploads and preloads a bundle during type checking, even if preloading is unsupported', async () => {
  const { client, calls } = controller(async (verb) => {
    if (verb === 'site.preload') throw new Error('no such verb');
    return ['abc'];
  });
  using ahead = await sendAhead(client, bundled, never);
  await ahead?.stored;
  expect(calls).toEqual(['blobs.missing', 'put', 'site.preload']);
});

test('sends nothing early if type checking has finished or bundling failed', async () => {
  const { client, calls } = controller(() => never);
  expect(await sendAhead(client, bundled, Promise.resolve({ findings: [] }))).toBeUndefined();
  expect(await sendAhead(client, Promise.resolve({ ok: false, findings: [] }), never)).toBeUndefined();
  expect(calls).toEqual([]);
});

test('aborts pending calls on dispose', async () => {
  const { client, signals } = controller(() => never);
  (await sendAhead(client, bundled, never))?.[Symbol.dispose]();
  expect(signals.map(({ aborted }) => aborted)).toEqual([true]);
});
