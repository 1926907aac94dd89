import type { Dict } from '../../jinja/values.ts';
import { isOn } from '../host-task-reasons.ts';
import { isYes } from '../keywords.ts';
import type { Finding } from '../report.ts';
import type { TaskNode } from '../task-graph.ts';
import { alwaysRuns, findingOn, nodesOf, type Playbook, removeKeys, setAction } from './edit-tasks.ts';
import { asConstant, runLocally } from './run-locally.ts';

const CONSENT = 'rolecall_local_requests';

const hasOnly = (values: Dict, keys: RegExp): boolean => Object.keys(values).every((key) => keys.test(key));

function isLocalDownload(node: TaskNode, hostCount: number): boolean {
  const { module, given = {}, keywords = {} } = node.task ?? {};
  return (
    module === 'uri' &&
    /^(localhost|127\.0\.0\.1)$/.test(String(keywords.delegate_to)) &&
    typeof keywords.register === 'string' &&
    (given.method ?? 'GET') === 'GET' &&
    hasOnly(given, /^(url|method|return_content|status_code|timeout|validate_certs|follow_redirects)$/) &&
    hasOnly(keywords, /^(name|tags|register|delegate_to|local_action|run_once|become|changed_when)$/) &&
    !keywords.changed_when &&
    // Credentials would be printed, and suggest a response that must not be stored.
    !/[@?]/.test(String(given.url)) &&
    !/\{[{%]/.test(JSON.stringify(given)) &&
    (hostCount === 1 || isOn(node, 'run_once')) &&
    alwaysRuns(node) &&
    !['no_log', 'environment', 'check_mode'].some((keyword) => isOn(node, keyword))
  );
}

/** Replaces the GET requests from this machine with their results, up to the first task that could affect them. */
export function sendLocalRequests({ roots, project, plan }: Playbook): readonly Finding[] {
  const findings: Finding[] = [];
  for (const [{ loaded }, root] of [...roots].filter(([play]) => play.loaded.hosts.length > 0)) {
    for (const node of nodesOf(root)) {
      const { entry, task, isLeaf } = node;
      if (!isLeaf || task === undefined || /^(set_fact|debug|setup|include_vars)$/.test(task.module)) continue;
      if (!isLocalDownload(node, loaded.hosts.length)) return findings;
      if (plan.flow.readsMember(String(entry.register), /cookie/)) return findings;
      const refuse = (why: string) => [...findings, findingOn(node, why)];
      // Even a GET request can start something, and Ansible's check mode sends none.
      if (!isYes(project.extra[CONSENT]))
        return refuse(`to let every plan send GET ${task.given.url} and store the response, add -e ${CONSENT}=true`);
      const { value, error } = runLocally({ uri: task.given });
      if (error !== undefined) return refuse(`GET ${task.given.url} failed: ${error}`);
      setAction(entry, 'set_fact', { [String(entry.register)]: asConstant(value) });
      removeKeys(entry, 'register', 'delegate_to', 'run_once');
      findings.push(
        findingOn(node, `GET ${task.given.url} was sent from this machine, before the plan`, 'playbook_detail'),
      );
    }
  }
  return findings;
}
