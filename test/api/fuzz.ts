// Runs a controller with simulated hosts, and Schemathesis against it. schemathesis.long.test.ts provides the sandbox.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, writeFileSync } from 'node:fs';
import type { AddressInfo } from 'node:net';
import { networkInterfaces } from 'node:os';
import { join } from 'node:path';
import { api } from '@rolecall/protocol';
import type { OpenApiDocument } from '../../packages/controller/src/server/openapi/document.ts';
import { Environments } from '../access/environments.ts';
import { RULES, type Targets } from '../access/rules.ts';
import { type Observations, recordingProxy } from './recording-proxy.ts';

const CHECKS = [
  'not_a_server_error',
  'status_code_conformance',
  'content_type_conformance',
  'response_headers_conformance',
  'response_schema_conformance',
];

/** These methods remove or block the targets of the others, so they are fuzzed last. */
const DESTRUCTIVE = '(revoke|remove|seenBy|writeOnly|prune|windows.set|schedules.set|ansible.reserve)$';

async function createTargets(fleet: Environments): Promise<Targets> {
  const [bundle, shared] = [await fleet.upload('production'), await fleet.upload('shared')];
  const applied = await fleet.apply(bundle);
  await fleet.apply(await fleet.upload('versions'));
  fleet.hosts['prod-1'].agent.alter('file:/etc/app/note');
  const plan = await fleet.plan(bundle);
  const { id: shell } = await fleet.call('shell.open', { host: 'prod-1' });
  await fleet.call('shell.end', { id: shell });
  return { bundle, shared, applied, plan, shell, backup: shared };
}

/** Adds real names and valid requests to the document. Random ones would rarely get past "not found". */
function withKnownValues(text: string, targets: Targets): string {
  const document: OpenApiDocument = JSON.parse(text);
  const { schemas } = document.components;
  const known = {
    HostName: ['prod-1', 'staging-1', 'prod-spare'],
    Expression: ['*', 'prod-1', 'cpu.count > 0'],
    RunId: [targets.applied, targets.plan],
    Sha256: [targets.bundle, targets.shared],
    UseName: ['prod-app', 'server', 'echo'],
    InstanceId: ['prod-app@prod-1'],
    SecretName: ['prod/password', 'token'],
  };
  for (const [name, values] of Object.entries(known)) {
    const original = schemas[name];
    assert(original, `the document has no schema ${name}`);
    schemas[name] = { anyOf: [{ type: 'string', enum: values }, original] };
  }
  for (const [method, rules] of Object.entries(RULES)) {
    const operation = document.paths[`/api/${method}`]?.post as { requestBody: { content: Record<string, object> } };
    const examples = Object.fromEntries([rules].flat().map(({ input }, index) => [index, { value: input(targets) }]));
    for (const body of Object.values(operation.requestBody.content)) Object.assign(body, { examples });
  }
  return JSON.stringify(document);
}

assert(Object.keys(networkInterfaces()).join() === 'lo' && !existsSync('/usr/bin/git'), 'this is not the sandbox');

const fleet = await Environments.open({ logLevel: 'error' });
const { controller } = fleet;
const { text } = await controller.ask('GET', '/openapi.json');
writeFileSync('openapi.json', withKnownValues(text, await createTargets(fleet)));
const seen: Observations = { called: new Set(), succeeded: new Set(), problems: new Set() };
const proxy = recordingProxy(join(controller.data, 'control.sock'), seen).listen(0, '127.0.0.1');
await once(proxy, 'listening');

for (const filter of ['--exclude-path-regex', '--include-path-regex']) {
  const args = [
    `--config-file=${join(import.meta.dirname, 'schemathesis.toml')}`,
    ...['run', 'openapi.json', `--url=http://127.0.0.1:${(proxy.address() as AddressInfo).port}`, filter, DESTRUCTIVE],
    ...[`--header=Authorization: Bearer ${controller.operator}`, `--checks=${CHECKS.join()}`],
    ...[`--seed=${process.env.FUZZ_SEED ?? 1}`, `--max-examples=${process.env.FUZZ_EXAMPLES ?? 25}`],
    ...['--phases=examples,coverage,fuzzing', '--request-timeout=90', '--no-shrink', '--continue-on-failure'],
    // Health checks measure the speed of generating data.
    ...['--suppress-health-check=all', '--warnings=off', '--no-color'],
  ];
  // Python cannot write long reports to this process's non-blocking output.
  const fuzzer = spawn(process.argv[2] ?? '', args, { stdio: ['ignore', 'pipe', 'inherit'] });
  fuzzer.stdout.pipe(process.stdout);
  const [status] = await once(fuzzer, 'close');
  if (status !== 0) seen.problems.add(`Schemathesis exited with ${status}`);
}
proxy.close();
await fleet.close();

const methods = Object.keys(api);
console.log(`Always refused: ${methods.filter((method) => !seen.succeeded.has(method)).join(', ')}`);
assert.deepEqual([...seen.problems], []);
assert.deepEqual(
  methods.filter((method) => !seen.called.has(method)),
  [],
);
assert(seen.succeeded.size > methods.length * 0.75, 'too few methods succeeded for the run to mean much');
console.log(`${seen.succeeded.size} of ${methods.length} methods returned results, with no problems`);
