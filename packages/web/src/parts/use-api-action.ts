import type { ApiMethod, Fault, Input, Output } from '@rolecall/protocol';
import { useState } from 'preact/hooks';
import { type CallError, link } from '../link/link.ts';

/** State of an API call triggered by the user: whether it is in progress, and its last error. */
export interface Act {
  readonly isBusy: boolean;
  readonly fault?: Fault | undefined;
  /** Calls an API method. Resolves to undefined if it fails. */
  readonly call: <V extends ApiMethod>(method: V, input: Input<V>) => Promise<Output<V> | undefined>;
}

export function useApiAction(): Act {
  const [state, setState] = useState<Omit<Act, 'call'>>({ isBusy: false });
  const call: Act['call'] = async (method, input) => {
    setState({ isBusy: true });
    try {
      const result = await link.call(method, input);
      setState({ isBusy: false });
      return result;
    } catch (error) {
      setState({ isBusy: false, fault: (error as CallError).fault });
      return undefined;
    }
  };
  return { ...state, call };
}
