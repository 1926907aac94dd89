import { ANSWERS_TOO_LARGE, type Answer, type Ask, type HostName, secretsIn } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { Services } from '../../contract/services.ts';

/** Maximum number of queries per message. */
const MAX_ASKS = 64;

type Answers = readonly (Answer | undefined)[];

/** Queries a host and returns the results in order. Results are undefined if the host is offline or disconnects. */
export async function askHost(
  services: Pick<Services, 'hub' | 'secrets'>,
  host: HostName,
  asks: readonly Ask[],
): Promise<Answers> {
  const answers: (Answer | undefined)[] = [];
  for (let i = 0; i < asks.length; i += MAX_ASKS) {
    answers.push(...(await askBatch(services, host, asks.slice(i, i + MAX_ASKS))));
  }
  return answers;
}

/** Sends one batch of queries. Those whose results did not fit into the response are retried individually. */
async function askBatch(
  services: Pick<Services, 'hub' | 'secrets'>,
  host: HostName,
  asks: readonly Ask[],
): Promise<Answers> {
  const answers: (Answer | undefined)[] = [...(await askInOneMessage(services, host, asks))];
  if (asks.length === 1) return answers;
  for (const [i, ask] of asks.entries()) {
    const answer = answers[i];
    if (answer?.is === 'unknown' && answer.reason === ANSWERS_TOO_LARGE) {
      answers[i] = (await askInOneMessage(services, host, [ask]))[0];
    }
  }
  return answers;
}

async function askInOneMessage(
  { hub, secrets }: Pick<Services, 'hub' | 'secrets'>,
  host: HostName,
  asks: readonly Ask[],
): Promise<Answers> {
  try {
    return await hub.question(host, asks, await secrets.sealFor(host, secretsIn(JSON.stringify(asks))));
  } catch (error) {
    if (error instanceof ControllerError && ['unreachable', 'no_answer'].includes(error.code))
      return asks.map(() => undefined);
    throw error;
  }
}
