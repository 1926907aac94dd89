import type { Handlers } from '../contract/handler.ts';
import type { AnsibleRuns } from '../run/ansible/ansible-runs.ts';
import type { Parts } from './parts.ts';

/** API methods that record a run of the operator's own Ansible. */
export const ansibleHandlers = (
  { secrets }: Parts,
  runs: AnsibleRuns,
): Handlers<'ansible.start' | 'ansible.reserve' | 'ansible.report' | 'ansible.finish'> => ({
  'ansible.start': async (input, caller) => ({
    run: await runs.start({ ...input, title: secrets.hide(input.title) }, caller),
  }),
  'ansible.reserve': async ({ run, hosts }, caller) => {
    await runs.find(run, caller).reserve(hosts, caller);
    return {};
  },
  'ansible.report': ({ run, offset, results }, caller) => {
    const redacted = results.map((result) => ({ ...result, task: secrets.hide(result.task) }));
    return runs.find(run, caller).report(offset, redacted);
  },
  'ansible.finish': async ({ run, ...exit }, caller) => {
    await runs.find(run, caller).end(exit);
    return {};
  },
});
