import { RunId, RunIntent, Sha256 } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { Diagnostic } from '@rolecall/protocol/diagnostic-schema';
import { quoteIfNeeded } from '@rolecall/protocol/shell-quote';
import { z } from 'zod';

/** A saved plan file. It holds only the plan's id, request and digest; the plan itself stays on the controller. */
const SavedPlan = z.strictObject({
  schema: z.literal('rolecall/saved-plan/1'),
  run: RunId,
  site: z.string(),
  intent: RunIntent,
  bundle: Sha256,
  limit: z.string().nullable(),
  resumes: RunId.nullable(),
  simulate: z.boolean(),
  digest: Sha256,
  /** The compiler's warnings that the site has not accepted. */
  diagnostics: z.array(Diagnostic).optional(),
});
export type SavedPlan = z.infer<typeof SavedPlan>;

/** Parses a saved plan file. Throws `no_plan` if it is invalid. */
export function parsePlan(path: string, text: string): SavedPlan {
  try {
    return SavedPlan.parse(JSON.parse(text));
  } catch (cause) {
    throw new ControllerError('no_plan', `${path} is not a saved plan`, {
      hint: `save one with: controller plan SITE --out ${quoteIfNeeded(path)}`,
      cause,
    });
  }
}
