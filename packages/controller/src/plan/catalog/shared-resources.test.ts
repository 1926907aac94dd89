import type { Catalog, Declared, InstanceId, KindName } from '@rolecall/protocol';
import { canonical } from '@rolecall/protocol/canonical';
import { catalogText, shareResources } from './shared-resources.ts';

const file = (key: string, content: string, line = 1): Declared => ({
  kind: 'file' as KindName,
  key,
  params: { path: key, content },
  source: { file: 'site.ts', line, column: 1 },
});

test('hosts share only the resources that are equal in every respect', () => {
  const context = {};
  const first = shareResources(context, [file('/a', 'same'), file('/b', 'one'), file('/c', 'same')]);
  const own = [file('/new', ''), file('/a', 'same'), file('/b', 'two'), file('/c', 'same', 2)];
  const shared = shareResources(context, own);
  expect(shared).toEqual(own);
  expect(shared.map((resource) => first.indexOf(resource))).toEqual([-1, 0, -1, -1]);
});

test.each([[[]], [[file('/a', '"resources":[]'), file('/b', "$& $'")]]])(
  'a catalog has its canonical text',
  (resources) => {
    const instance = 'web@a' as InstanceId;
    const catalog: Catalog = {
      schema: 'rolecall/catalog/1',
      instance,
      formerly: [],
      undo: null,
      resources,
      secrets: [],
    };
    expect(catalogText(catalog)).toBe(canonical(catalog));
  },
);
