import { type Checker, SignatureKind, type Symbol as TsSymbol, type Type, TypeFlags } from 'typescript/sync';
import type { Entry } from './listing.ts';

export interface Walk {
  readonly checker: Checker;
  /** How many levels of fields to list. */
  readonly depth: number;
  /** Whether to list the values of fields that are string literals, as `field=value`. */
  readonly literals?: boolean;
  /** Ids of types not to enter, because they are listed elsewhere or contain themselves. */
  readonly skip?: ReadonlySet<number>;
}

const membersOf = (type: Type): readonly Type[] => (type.isUnionType() ? (type.getTypes() ?? []) : [type]);

/** Excludes symbol keys, private fields, and the fields of types from libraries. */
const isOurs = ({ name, declarations }: TsSymbol): boolean =>
  !/^(__@|__#|#)/.test(name) && !declarations.some(({ path }) => /node_modules|\/lib\.[\w.]+\.d\.ts$/.test(path));

/** Whether it is `FaultCode`. Its values are listed once, from their table. */
const isFaultCode = (type: Type, checker: Checker): boolean =>
  membersOf(type).some(
    (member) =>
      member.flags & TypeFlags.Intersection &&
      checker.getPropertiesOfType(member).some(({ name }) => name === '__relayed'),
  );

function signatureEntries(type: Type, owner: string, walk: Walk): readonly Entry[] {
  const { checker } = walk;
  return checker.getSignaturesOfType(type, SignatureKind.Call).flatMap((signature) => {
    const parameters = checker.getTypeOfSymbol(signature.getParameters());
    return [
      ...parameters.flatMap((parameter, i) => fieldEntries(parameter, `${owner}($${i + 1})`, walk)),
      ...fieldEntries(checker.getReturnTypeOfSignature(signature), `${owner}()`, walk),
    ];
  });
}

function objectEntries(type: Type, owner: string, outer: Walk): readonly Entry[] {
  const { checker, depth, literals, skip = new Set() } = outer;
  if (skip.has(type.id) || !(type.flags & (TypeFlags.Object | TypeFlags.Intersection))) return [];
  const walk = { ...outer, skip: new Set([...skip, type.id]) };
  const elements = checker.getIndexInfosOfType(type).map(({ valueType }) => valueType);
  const inElements = elements.flatMap((element) => fieldEntries(element, `${owner}[]`, walk));
  if (checker.isArrayLikeType(type)) return inElements;

  const fields = checker.getPropertiesOfType(type).filter(isOurs);
  const types = fields.length === 0 ? [] : checker.getTypeOfSymbol(fields);
  const inFields = fields.flatMap(({ name }, i): readonly Entry[] => {
    const fieldType = types[i];
    if (name === 'code' && fieldType && isFaultCode(fieldType, checker)) return [[owner, name]];
    const values = literals && fieldType ? membersOf(fieldType).filter((member) => member.isStringLiteralType()) : [];
    return [
      [owner, name],
      ...values.map(({ value }): Entry => [owner, `${name}=${value}`]),
      ...fieldEntries(fieldType, `${owner}.${name}`, { ...walk, depth: depth - 1 }),
    ];
  });
  return [...inElements, ...inFields, ...signatureEntries(type, owner, walk)];
}

/** Lists a type's fields recursively, through unions, arrays (`[]`), parameters (`($1)`) and return values (`()`). */
export function fieldEntries(type: Type | undefined, owner: string, walk: Walk): readonly Entry[] {
  if (type === undefined || walk.depth === 0 || walk.skip?.has(type.id)) return [];
  const inner = type.isUnionType() ? { ...walk, skip: new Set([...(walk.skip ?? []), type.id]) } : walk;
  return membersOf(type).flatMap((member) => objectEntries(member, owner, inner));
}
