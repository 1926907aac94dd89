/** Whether work ended without a problem. Unlike `succeeded`, this is false for an instance that was removed. */
export const isOkOrChanged = (outcome: string | null | undefined): outcome is 'ok' | 'changed' =>
  outcome === 'ok' || outcome === 'changed';
