import { sendAhead } from './send-bundle.ts';

const bundled = Promise.resolve({ ok: true, hash: 'abc', hints: [], content: async () => new Uint8Array() } as never);
const never = new Promise<never>(() => {});

function controller(answer: (verb: string) => Promise<unknown>) {
  const calls: string[] = [];
  const signals: AbortSignal[] = [];
  const note = (verb: string, _: unknown, signal: AbortSignal) => {
    calls.push(verb);
    signals.push(signal);
    return answer(verb);
  };
  const putBlob = (_: string, content: unknown, signal: AbortSignal) => note('put', content, signal);
  return { client: { call: note, putBlob } as never, calls, signals };
}

test('a bundle is stored and preloaded while its types are checked, also where the controller does not know the verb', async () => {
  const { client, calls } = controller(async (verb) => {
    if (verb === 'site.preload') throw new Error('no such verb');
    return ['abc'];
  });
  using ahead = await sendAhead(client, bundled, never);
  await ahead?.stored;
  expect(calls).toEqual(['blobs.missing', 'put', 'site.preload']);
});

test('nothing is sent ahead where the types are known, or there is no bundle', async () => {
  const { client, calls } = controller(() => never);
  expect(await sendAhead(client, bundled, Promise.resolve([]))).toBeUndefined();
  expect(await sendAhead(client, Promise.resolve({ ok: false, findings: [] }), never)).toBeUndefined();
  expect(calls).toEqual([]);
});

test('a controller that does not answer is not waited for once the site is given up', async () => {
  const { client, signals } = controller(() => never);
  (await sendAhead(client, bundled, never))?.[Symbol.dispose]();
  expect(signals.map(({ aborted }) => aborted)).toEqual([true]);
});
