import { statSync } from 'node:fs';
import { defineProgram } from '@rolecall/roles/program';
import { CONFIG } from '../paths.ts';
import { connect } from './client.ts';
import { checkReady, printTargets } from './status.ts';

export default defineProgram({
  queries: {
    ready: (context) => checkReady(context, connect(context.args)),
    targets: (context) => printTargets(context, connect(context.args), statSync(CONFIG).mtimeMs),
  },
});
