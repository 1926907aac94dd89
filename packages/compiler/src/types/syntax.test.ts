import { SyntaxKind } from 'typescript/ast';
import { SYNTAX } from './syntax.ts';

test('the node kinds match the installed compiler', () => {
  for (const [name, value] of Object.entries(SYNTAX))
    expect([name, value]).toEqual([name, SyntaxKind[name as keyof typeof SYNTAX]]);
});
