import {
  defineScalarTag,
  FAILSAFE_SCHEMA,
  floatYaml11Tag,
  intYaml11Tag,
  loadAll,
  mergeTag,
  NOT_RESOLVED,
  nullYaml11Tag,
  Schema,
  YAMLException,
} from 'js-yaml/browser';
import type { Applied } from '../engine.ts';
import { JinjaError } from '../error.ts';
import { assertKnown, floatOf } from '../values.ts';

const BOOLEAN = /^(?:([Yy]es|YES|[Tt]rue|TRUE|[Oo]n|ON)|[Nn]o|NO|[Ff]alse|FALSE|[Oo]ff|OFF)$/;

/** Unlike YAML 1.1, PyYAML reads `y` and `n` as strings. */
const booleanTag = defineScalarTag('tag:yaml.org,2002:bool', {
  implicit: true,
  resolve: (source) => (BOOLEAN.test(source) ? BOOLEAN.exec(source)?.[1] !== undefined : NOT_RESOLVED),
  identify: () => false,
});

const floatTag = defineScalarTag(floatYaml11Tag.tagName, {
  implicit: true,
  resolve: (...args) => {
    const value = floatYaml11Tag.resolve(...args);
    return typeof value === 'number' ? floatOf(value) : value;
  },
  identify: () => false,
});

/** Dates stay strings. The `yaml` package would do too, but sites and providers cannot load it. */
const schema = new Schema([...FAILSAFE_SCHEMA.tags, nullYaml11Tag, booleanTag, intYaml11Tag, floatTag, mergeTag]);

function documentsIn(value: unknown): readonly unknown[] {
  assertKnown(value);
  try {
    // With `json`, a repeated key overrides the earlier one.
    return typeof value === 'string' ? loadAll(value, { schema, json: true }) : [value];
  } catch (error) {
    if (!(error instanceof YAMLException)) throw error;
    // The message would quote the text, which can hold secrets.
    throw new JinjaError('value', `invalid YAML in line ${(error.mark?.line ?? 0) + 1}: ${error.reason}`);
  }
}

export const yamlFilters: Readonly<Record<string, Applied>> = {
  from_yaml_all: (value) => (typeof value === 'string' ? documentsIn(value) : documentsIn(value)[0]),
  from_yaml: (value) => {
    const [first = null, ...others] = documentsIn(value);
    if (others.length > 0) throw new JinjaError('value', 'from_yaml found several documents: use from_yaml_all');
    return first;
  },
};
