import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Client, connect } from '../../../packages/cli/src/client/client.ts';
import type { ControllerProcess } from './controller-process.ts';

/** Connects to the controller's API as its admin, for state that no command prints or that a test must poll quickly. */
export const apiClient = ({ data }: ControllerProcess): Client =>
  connect({
    by: 'socket',
    path: join(data, 'control.sock'),
    token: readFileSync(join(data, 'operator.token'), 'utf8').trim(),
  });
