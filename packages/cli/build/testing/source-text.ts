import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from '@babel/parser';

export const ROOT = join(import.meta.dirname, '../../../..');

/** Stands for an interpolated expression in a template. */
export const VALUE = '$VALUE';

export interface SourceText {
  readonly file: string;
  readonly text: string;
}

/** Returns the product's string literals, JSX text and lines of shell code that match a pattern. Skips comments. */
export function sourceTexts(pattern: RegExp): readonly SourceText[] {
  const files = globSync('{packages,roles}/*/src/**/*.{ts,tsx,sh}', { cwd: ROOT });
  return files
    .filter((file) => !/\.test\.tsx?$|\/(generated|testing)\//.test(file))
    .flatMap((file) => {
      const source = readFileSync(join(ROOT, file), 'utf8');
      const texts = pattern.test(source) ? textsOf(file, source) : [];
      return texts.filter((text) => pattern.test(text)).map((text) => ({ file, text }));
    });
}

function textsOf(file: string, source: string): readonly string[] {
  if (file.endsWith('.sh')) return source.split('\n').filter((line) => !/^\s*#/.test(line));
  const jsx = file.endsWith('x') ? (['jsx'] as const) : [];
  return literalsIn(parse(source, { sourceType: 'module', plugins: ['typescript', ...jsx] }).program);
}

interface SyntaxNode {
  readonly type?: string;
  readonly value: string;
  readonly quasis?: readonly { readonly value: { readonly cooked: string } }[];
}

function literalsIn(node: unknown): readonly string[] {
  if (Array.isArray(node)) return node.flatMap(literalsIn);
  const { type, value, quasis } = (node ?? {}) as SyntaxNode;
  if (type === undefined) return [];
  if (type === 'StringLiteral') return [value];
  // A trailing space leads up to an expression.
  if (type === 'JSXText') return [value.replace(/(?<=\S) $/, () => ` ${VALUE}`)];
  const template = quasis === undefined ? [] : [quasis.map((part) => part.value.cooked).join(VALUE)];
  return [...template, ...Object.values(node as object).flatMap(literalsIn)];
}
