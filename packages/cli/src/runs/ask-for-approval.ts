import type { RunId } from '@rolecall/protocol';
import type { Client } from '../client/client.ts';
import type { Context } from '../context.ts';
import { pasteable } from '../hints/pasteable.ts';

/** Requests approval of a plan, and prints the command that approves it. */
export async function askForApproval(
  client: Client,
  { stderr }: Pick<Context, 'stderr'>,
  plan: RunId,
  why: string | undefined,
): Promise<void> {
  const given = why === undefined ? {} : { why };
  const { ends } = await client.call('approvals.ask', { plan, ...given });
  stderr.write(
    pasteable(
      `approval requested (expires ${new Date(ends).toISOString()}); ask another operator to run: controller approvals approve ${plan}\n`,
    ),
  );
}
