// The program behind `trialPlan`. It takes a site file, an OS family and the kind of site, and prints findings as JSON.
import { fileURLToPath, pathToFileURL } from 'node:url';
import type { HostName, JsonObject, SiteDocument } from '@rolecall/protocol';
import type { RoleError } from '@rolecall/roles';
import { evaluate } from '@rolecall/roles/testing';
import { NOT_ANSWERED, useAnswers } from '../jinja/foreign.ts';
import { collectTaskErrors } from '../task-errors.ts';
import { FACTS } from './compare-templates.ts';
import type { Finding } from './report.ts';
import { findingAt } from './source-of.ts';

/** Per play. Hosts in the same groups rarely fail differently, so one of them stands for all. */
const MAX_HOSTS = 10;
const RHEL = { id: 'rocky', name: 'Rocky Linux', version: '9.4', codename: '' };
/** The import lists unconverted tasks, and a real plan runs the commands whose output is missing here. */
const EXPECTED = /was not converted|does not work there yet/;

const [file = '', family, kind] = process.argv.slice(2);
// Ansible is not asked about made-up facts.
if (kind === 'playbook') useAnswers(() => undefined);
const findings = new Map<string, Finding>();

function record(error: unknown): void {
  const { message, at } = error as RoleError;
  if (EXPECTED.test(message)) return;
  const finding = findingAt(
    message,
    at && { ...at, file: at.file.startsWith('file:') ? fileURLToPath(at.file) : at.file },
  );
  // A task's later errors tend to follow from its first.
  const key = `${finding.role} ${finding.at}`;
  if (!findings.has(key)) findings.set(key, finding);
}

function evaluatePlays(call: ReturnType<typeof evaluate>): void {
  const site = call({ call: 'site' }) as unknown as SiteDocument;
  const os = { ...FACTS.os, ...(family === 'rhel' && RHEL) };
  // The first part of a play evaluates all of its tasks.
  for (const { use, select, params: given } of site.uses.filter(({ params }) => !params.part)) {
    const peers = (select.by === 'name' ? select.hosts : []).map((name) => ({
      name,
      address: '192.0.2.5',
      labels: site.hosts[name as HostName]?.labels ?? {},
      facts: { ...FACTS, hostname: name, os } as unknown as JsonObject,
    }));
    const params = call({ call: 'params', use, params: given }) as JsonObject;
    const samples = new Map(peers.toReversed().map(({ name, labels }) => [JSON.stringify(labels), name]));
    for (const host of [...samples.values()].slice(-MAX_HOSTS)) {
      const input = { use, params, peers, record: null, decided: { answers: {} }, host };
      for (const error of collectTaskErrors(() => call({ call: 'resources', ...input }))) {
        // The later errors may only follow from the missing answer.
        if (String(error).includes(NOT_ANSWERED)) break;
        record(error);
      }
    }
  }
}

await import(pathToFileURL(file).href).then(({ default: site }) => evaluatePlays(evaluate(site))).catch(record);
process.stdout.write(JSON.stringify([...findings.values()]));
