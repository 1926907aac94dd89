import { statSync } from 'node:fs';
import { defineProgram } from '@rolecall/roles/program';
import { CONFIG } from '../paths.ts';
import { connect } from './client.ts';
import { DIRECT_TIMEOUT_MS } from './limits.ts';
import { servesMetrics } from './scrape.ts';
import { checkReady, printTargets } from './status.ts';

export default defineProgram({
  queries: {
    ready: (context) => checkReady(context, connect(context.args)),
    /** The arguments are ADDRESS PORT PREFIX [JOB=URL…]. */
    targets: (context) =>
      printTargets(context, connect(context.args), {
        configuredAtMs: statSync(CONFIG).mtimeMs,
        direct: context.args.slice(3),
        test: (url) => servesMetrics(url, DIRECT_TIMEOUT_MS),
      }),
  },
});
