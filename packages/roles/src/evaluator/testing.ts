import { EvaluatorCall, type Json } from '@rolecall/protocol';
import type { z } from 'zod';
import type { GivenParameters } from '../parameters.ts';
import { buildSite, type Site } from '../site.ts';
import { answer } from './answer.ts';

/** An in-memory host and a minimal engine, for testing custom kinds. */
export { converge } from '@rolecall/resources/converge';
export { type CommandRule, FakeHost, type Given } from '@rolecall/resources/fake-host';
export { type TestedRole, type TestHost, testRole } from './test-role.ts';

/**
 * Test helper that calls a site's functions in-process, the way the controller does. Calls are validated in the same
 * way, and errors are thrown as `RoleError`.
 */
export function evaluate(site: Site, given: GivenParameters = {}): (call: z.input<typeof EvaluatorCall>) => Json {
  const built = buildSite(site, given);
  return (call) => answer(built, EvaluatorCall.parse(call));
}
