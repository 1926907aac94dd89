import type { LiveAnswer } from '@rolecall/protocol';
import { findProblems } from '@rolecall/protocol/problems/find-problems';
import type { Finding } from '@rolecall/protocol/problems/finding';
import { describeCommandWarning } from '../command-warning.ts';
import type { Define } from '../define.ts';
import { EXIT } from '../exit.ts';
import { pasteable } from '../hints/pasteable.ts';
import { openClient } from '../open.ts';
import { printable } from '../views/printable.ts';
import { logOf, report } from '../warn.ts';

const asText = ({ what, todo }: Finding): string =>
  `${printable(pasteable(what))}\n  → ${printable(pasteable(todo))}\n`;
const asJson = ({ what, todo }: Finding): Finding => ({ what, todo });

/** `controller doctor`: diagnoses problems and suggests fixes. */
export const define: Define = (command, context) => {
  command.option('--json', 'output as JSON').action(async (options: { readonly json?: boolean }) => {
    const { stdout, stderr } = context;
    const client = openClient(context);
    const { findings, warnings, notes } = await findProblems({
      call: client.call,
      async askHosts(question) {
        const answers: LiveAnswer[] = [];
        for await (const answer of client.stream('query.live', question)) answers.push(answer);
        return answers;
      },
    });
    for (const note of notes) stderr.write(`${printable(note)}\n`);
    const diagnostics = warnings.map(({ code, subject, what, todo }) =>
      describeCommandWarning({ code, message: what, hint: todo }, { subject }),
    );
    if (options.json === true) {
      logOf(context).addShown(diagnostics);
      const document = {
        findings: findings.map(asJson),
        ...(warnings.length > 0 && { warnings: warnings.map(asJson), diagnostics }),
      };
      stdout.write(`${JSON.stringify({ schema: 'rolecall/doctor/1', ...document })}\n`);
    } else {
      report(context, diagnostics);
      stdout.write(findings.length === 0 ? 'no problems found\n' : findings.map(asText).join(''));
    }
    if (findings.length > 0) process.exitCode = EXIT.changed;
  });
};
