import { ControllerError } from '@rolecall/protocol/controller-error';
import { nearestFirst } from '@rolecall/protocol/nearest';
import type { Define } from '../define.ts';
import { acceptanceOf, EXPLANATIONS, listExplanations, showExplanation } from '../views/code-explanations.ts';

const MAX_SUGGESTIONS = 3;

/** `controller explain [CODE]`: describes the code of an error, a warning or a note. It needs no controller. */
export const define: Define = (command, context) => {
  command
    .argument('[code]', 'the code of an error or a warning, such as lock_held (default: list all codes)')
    .option('--json', 'output as JSON')
    .action((given: string | undefined, options: { readonly json?: boolean }) => {
      // Messages show a code in brackets, which are easily copied with it.
      const code = given?.replace(/^\[(.*)\]$/, '$1');
      const codes = EXPLANATIONS.filter((explanation) => code === undefined || explanation.code === code);
      if (code !== undefined && codes.length === 0) throw unknownCode(code);
      if (options.json) context.stdout.write(`${JSON.stringify({ schema: 'rolecall/codes/1', codes })}\n`);
      else context.stdout.write(code === undefined ? listExplanations(codes) : codes.map(showExplanation).join('\n'));
    });
};

function unknownCode(code: string): ControllerError {
  if (/\w\.\w/.test(code))
    return new ControllerError('not_found', `${code} has a dot, so it belongs to one of your roles, not to Rolecall`, {
      hint: `see that role's documentation. If it is a warning, a site can accept it with ${acceptanceOf(code)}`,
    });
  // Agents pass on the codes of system errors that they did not expect.
  if (/^E[A-Z0-9]+$/.test(code))
    return new ControllerError('not_found', `${code} is not one of Rolecall's codes, but looks like a system error`, {
      hint: 'look it up with: man 3 errno',
    });
  const nearest = nearestFirst([...new Set(EXPLANATIONS.map((known) => known.code))], code.toLowerCase());
  return new ControllerError('not_found', `unknown code "${code}"`, {
    hint: `closest matches: ${nearest.slice(0, MAX_SUGGESTIONS).join(', ')}. To list all codes, run: controller explain`,
  });
}
