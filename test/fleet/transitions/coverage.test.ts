import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import { choose, paramsOf } from './params.ts';
import { loadSubject, SUBJECT_NAMES, type Subject } from './subject.ts';

type JsonSchema = z.core.JSONSchema.JSONSchema;

/** Lists the paths of all properties in a schema. A star stands for the keys of a table or a list. */
function pathsIn(schema: unknown): readonly string[] {
  if (typeof schema !== 'object' || schema === null) return [];
  const { properties = {}, additionalProperties, items, anyOf = [], oneOf = [], allOf = [] } = schema as JsonSchema;
  return [
    ...Object.entries(properties).flatMap(([name, inner]) => [
      name,
      ...pathsIn(inner).map((path) => `${name}/${path}`),
    ]),
    ...[additionalProperties, items].flatMap(pathsIn).map((path) => `*/${path}`),
    ...[...anyOf, ...oneOf, ...allOf].flatMap(pathsIn),
  ];
}

function valuesAt(value: unknown, [key, ...rest]: readonly string[]): readonly unknown[] {
  if (key === undefined) return [value];
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([name, inner]) => (key === '*' || key === name ? valuesAt(inner, rest) : []));
}

const isWithin = (path: string, parent: string) => `${path}/`.startsWith(`${parent}/`);

test('the twelve main roles have subjects', () => {
  const roles = 'app base cassandra docker elasticsearch kubelet mariadb minio nginx postgresql redis restund';
  expect(SUBJECT_NAMES).toEqual(expect.arrayContaining(roles.split(' ')));
});

describe.each(SUBJECT_NAMES)('%s', (name) => {
  let subject: Subject;
  let unchanged: readonly string[];

  beforeAll(async () => {
    subject = await loadSubject(name);
    const changing = Object.keys({ ...subject.transitions, ...subject.refusals });
    const [a, b] = [paramsOf(subject, choose(changing, 'a')), paramsOf(subject, choose(changing, 'b'))];
    const paths = new Set(pathsIn(z.toJSONSchema(subject.schema, { io: 'input', unrepresentable: 'any' })));
    expect(paths.size).toBeGreaterThan(0);
    unchanged = [...paths].filter((path) =>
      isDeepStrictEqual(valuesAt(a, path.split('/')), valuesAt(b, path.split('/'))),
    );
  });

  test('every parameter has a transition or a reason', () => {
    const excused = Object.keys(subject.reasons);
    expect(unchanged.filter((path) => !excused.some((parent) => isWithin(path, parent)))).toEqual([]);
    expect(excused.filter((path) => !unchanged.includes(path))).toEqual([]);
  });

  test('free-form settings have ten transitions', () => {
    const { freeForm, transitions } = subject;
    const count = Object.keys(transitions).filter((path) => path.startsWith(`${freeForm}/`)).length;
    expect(count).toBeGreaterThanOrEqual(freeForm === null ? 0 : 10);
  });

  test('five pairs change together', () => {
    expect(new Set(subject.pairs.flat().filter((path) => path in subject.transitions)).size).toBe(10);
  });
});
