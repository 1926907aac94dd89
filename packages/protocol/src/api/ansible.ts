import { z } from 'zod';
import { HostName, RunId } from '../ids.ts';
import { OverrideReason } from '../rollout.ts';
import { answers } from './route.ts';

const hosts = z.array(HostName).max(10_000);

/** The result of one task on one host. It has no field for arguments, output or messages, which may hold secrets. */
export const AnsibleResult = z.strictObject({
  host: HostName,
  /** The hosts that the task was delegated to. */
  delegates: z.array(HostName).max(100).optional(),
  /** The task's name as written, without expanding its templates. */
  task: z.string().max(300),
  file: z.string().max(300),
  line: z.int().min(1),
  outcome: z.enum(['ok', 'changed', 'skipped', 'failed', 'unreachable']),
  durationMs: z.number().min(0),
});
export type AnsibleResult = z.infer<typeof AnsibleResult>;

/** Methods that record a run of the operator's own Ansible. They need the same rights as `command.run`. */
export const ansibleRoutes = {
  /** Opens a run that records the results of a playbook. */
  'ansible.start': answers(
    'operate',
    z.strictObject({ title: z.string().min(1).max(300), overrideWindow: OverrideReason.optional() }),
    z.strictObject({ run: RunId }),
  ),
  /** Keeps other runs off these hosts. Unknown names are ignored. If a host is refused, the run fails. */
  'ansible.reserve': answers('operate', z.strictObject({ run: RunId, hosts }), z.strictObject({})),
  /** Adds results. The run fails if this is not called for a minute. */
  'ansible.report': answers(
    'operate',
    /** `offset` counts the results sent before these, so that a call is safe to repeat. */
    z.strictObject({ run: RunId, offset: z.int().min(0), results: z.array(AnsibleResult).max(100) }),
    z.strictObject({ cancelled: z.boolean() }),
  ),
  /** Ends the run with Ansible's exit code. */
  'ansible.finish': answers(
    'operate',
    z.strictObject({
      run: RunId,
      exitCode: z.int().min(0).max(255),
      /** Omitted if Ansible stopped before its recap. Rescued and ignored failures do not count. */
      recap: z.strictObject({ failed: hosts, unreachable: hosts }).optional(),
    }),
    z.strictObject({}),
  ),
} as const;
