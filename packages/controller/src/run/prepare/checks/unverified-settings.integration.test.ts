import { join } from 'node:path';
import { bundleSite } from '@rolecall/compiler/bundle-site';
import { bedForEach } from '../../../testing/bed.ts';
import { Versions } from '../../../testing/versions.ts';

const bed = bedForEach();
const versions = new Versions(bed);

/** Applies the settings, and returns the notes of the plan. */
async function apply(parameters: Record<string, string>): Promise<readonly string[]> {
  const bundled = await bundleSite(join(import.meta.dirname, '../../../testing/sites/unverified.ts'), parameters);
  if (!bundled.ok) throw new Error(JSON.stringify(bundled.findings));
  const bundle = await bed.controller.services.blobs.put(await bundled.content());
  const plan = await versions.plan({ bundle, parameters });
  await versions.finished(await versions.start(plan));
  return (await bed.controller.finished(plan)).flatMap((body) => (body.event === 'noted' ? [body.note] : []));
}

test('a plan names a setting that cannot be read back, but only when it changes', async () => {
  const notes = (names: string) => [expect.stringMatching(`cannot be read back.*: ${names}$`)];
  expect(await apply({ shown: '1', hidden: '1' })).toEqual(notes('hidden, node.password'));
  expect(await apply({ shown: '2', hidden: '1' })).toEqual([]);
  expect(await apply({ shown: '2', hidden: '2' })).toEqual(notes('hidden'));
  await bed.controller.services.secrets.set('store/password', 'another password');
  expect(await apply({ shown: '3', hidden: '2' })).toEqual(notes('node.password'));
});
