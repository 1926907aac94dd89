import { limitsFileName, limitsPath } from '../host/locations.ts';
import { ownFile } from '../host/own-file.ts';
import { findOverrides } from './overrides.ts';
import type { LimitsParams } from './resource.ts';

const linesOf = (domain: string, type: 'soft' | 'hard', values: LimitsParams['soft'] = {}): readonly string[] =>
  Object.entries(values)
    .sort(([first], [second]) => (first < second ? -1 : 1))
    .map(([item, value]) => `${domain} ${type} ${item} ${value}\n`);

/** Manages one limits file per user or group. */
export const limitsProvider = ownFile<LimitsParams>({
  path: limitsPath,
  content: ({ domain, soft, hard }) =>
    ['# Written by Rolecall.\n', ...linesOf(domain, 'soft', soft), ...linesOf(domain, 'hard', hard)].join(''),
  mode: 0o644,
  problems: (host, params) => findOverrides(host, params, limitsFileName(params.domain)),
});
