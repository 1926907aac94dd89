import { type Declaration, findDeclaration } from './module.ts';
import { signatureOf } from './signature.ts';

/** Identifies a declaration. Private types in different modules often have the same name. */
export const declarationId = ({ module, name }: Declaration): string => `${module.path}#${name}`;

/** Returns the type names and `typeof` operands in a signature, except for the declaration's own type parameters. */
function referencedNames({ nodes: [node] }: Declaration, code: string): readonly string[] {
  const generics = 'typeParameters' in node ? node.typeParameters : undefined;
  const ownNames = generics?.type === 'TSTypeParameterDeclaration' ? generics.params.map(({ name }) => name.name) : [];
  const names = code.replace(/\/\*.*?\*\//gs, '').match(/\b[A-Z][a-z]\w*|(?<=\btypeof )\w+/g) ?? [];
  return names.filter((name) => !ownNames.includes(name));
}

/**
 * Returns the code of the declarations in the same module that a signature refers to, directly or indirectly. Many
 * options are documented only there. Skips the declarations in `shown`, and adds the others to it.
 */
export function supportingTypes(declaration: Declaration, code: string, shown: Set<string>): readonly string[] {
  return referencedNames(declaration, code).flatMap((name) => {
    const found = findDeclaration(declaration.module, name);
    if (found === undefined || shown.has(declarationId(found))) return [];
    shown.add(declarationId(found));
    const signature = signatureOf(found).code;
    return [[found.comment ?? [], signature].flat().join('\n'), ...supportingTypes(found, signature, shown)];
  });
}
