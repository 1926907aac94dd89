import { type Dict, isDict, isList, representation } from '../jinja/values.ts';

/** Returns the result of a task, or that of its first failed item. */
export const failedItem = (result: Dict): Dict =>
  (isList(result.results) ? result.results : []).filter(isDict).find(({ failed }) => failed) ?? result;

export function failureReason(result: Dict): string {
  const item = failedItem(result);
  const message = typeof item.msg === 'string' || item.msg === undefined ? item.msg : representation(item.msg);
  const reasons = [
    item.changed_when_result,
    item.failed_when_result === true ? '`failed_when` is true' : item.failed_when_result,
    item.attempts === undefined ? '' : `gave up after ${item.attempts} attempts`,
    message === 'Assertion failed' ? `${message}: ${item.assertion}` : message,
    item.rc === undefined ? '' : `exit code ${item.rc}`,
  ];
  return reasons.filter(Boolean).join('; ').slice(0, 2000);
}
