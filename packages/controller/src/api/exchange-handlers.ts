import { Exchanges } from '../agents/exchanges.ts';
import type { Handlers } from '../contract/handler.ts';
import type { AnsibleRuns } from '../run/ansible/ansible-runs.ts';
import type { Parts } from './parts.ts';

/** The API method that carries Ansible's connections. */
export function exchangeHandlers({ hub }: Parts, runs: AnsibleRuns): Handlers<'ansible.exchange'> {
  const exchanges = new Exchanges(hub);
  return {
    'ansible.exchange': async ({ run, host, request }, caller) => {
      // A cancelled run must still be able to hang up on its processes.
      const onlyHangsUp = request.hangUp === true && request.start === undefined && request.input === undefined;
      if (!(onlyHangsUp && runs.find(run, caller).contacted.has(host))) await runs.admit(run, host, caller);
      return exchanges.exchange(run, host, request);
    },
  };
}
