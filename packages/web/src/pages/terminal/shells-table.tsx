import type { ShellRow } from '@rolecall/protocol';
import { shellLine } from '@rolecall/protocol/shell-quote';
import { Ago } from '../../parts/ago.tsx';
import { StatusLabel } from '../../parts/status-label.tsx';
import { durationOf } from '../../parts/time.ts';

/** Describes how a shell exited. */
const endOf = ({ exitCode, signal }: Pick<ShellRow, 'exitCode' | 'signal'>): string => {
  if (signal !== null) return `killed by ${signal}`;
  return exitCode === null ? 'unknown' : `exit status ${exitCode}`;
};

/** Lists live and recorded terminal sessions. */
export function ShellsTable({ shells, isWhole }: { readonly shells: readonly ShellRow[]; readonly isWhole: boolean }) {
  return (
    <>
      <table class="stacks shells">
        <thead>
          <tr>
            <th>Started</th>
            <th>Host</th>
            <th>Operator</th>
            <th>Program</th>
            <th>State</th>
            <th>Duration</th>
          </tr>
        </thead>
        <tbody>
          {shells.map((shell) => (
            <tr key={shell.id}>
              <td>
                <a href={`/terminal?shell=${shell.id}`} data-row>
                  <Ago at={shell.started} />
                </a>
              </td>
              <td>
                <a href={`/terminal?host=${shell.host}`}>{shell.host}</a>
              </td>
              <td>{shell.operator}</td>
              <td class="mono">{shell.argv === null ? 'login shell' : shellLine(shell.argv)}</td>
              <td>{shell.ended === null ? <StatusLabel word="running" /> : endOf(shell)}</td>
              <td>{shell.ended !== null && durationOf(shell.ended - shell.started)}</td>
            </tr>
          ))}
        </tbody>
      </table>
      {!isWhole && <p class="quiet">Showing the latest {shells.length}. Select a host to see only its sessions.</p>}
    </>
  );
}

export { endOf };
