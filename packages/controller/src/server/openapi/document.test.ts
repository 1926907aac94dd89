import { api } from '@rolecall/protocol';
import { openApiDocument } from './document.ts';
import { COMMENTS } from './generated/comments.ts';

const document = openApiDocument();
const { schemas } = document.components;

test('every API method has an operation and a doc comment', () => {
  const isDocumented = (method: string) => `/api/${method}` in document.paths && method in COMMENTS;
  expect(Object.keys(api).filter((method) => !isDocumented(method))).toEqual([]);
});

test('every reference resolves', () => {
  const references = new Set(JSON.stringify(document).match(/(?<="\$ref":")[^"]*/g));
  const defined = Object.entries(document.components).flatMap(([section, members]) =>
    Object.keys(members).map((name) => `#/components/${section}/${name}`),
  );
  expect(references.size).toBeGreaterThan(300);
  expect([...references].filter((reference) => !defined.includes(reference))).toEqual([]);
});

test('fields have their limits and doc comments, also within unions', () => {
  expect(schemas.QueryLiveInput?.properties?.timeoutMs).toEqual({
    description: 'The timeout per host.',
    type: 'integer',
    minimum: 100,
    maximum: 60_000,
  });
  expect(schemas.RunEventCreated?.properties?.operator).toHaveProperty(
    'description',
    'The operator who started the run.',
  );
});
