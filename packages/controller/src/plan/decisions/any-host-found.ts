import type { Answer, HostName } from '@rolecall/protocol';

/**
 * Whether the query succeeded on any host. A command that exits with a non-zero code counts as having found nothing.
 */
export const anyHostFound = (answers: Readonly<Record<HostName, Answer>>): boolean =>
  Object.values(answers).some((answer) => {
    if (answer.is !== 'value') return false;
    const { value } = answer;
    return typeof value !== 'object' || value === null || !('exitCode' in value) || value.exitCode === 0;
  });
