import { spawnSync } from 'node:child_process';
import { totalmem } from 'node:os';
import { readPairs } from './source.ts';

interface MemoryModule {
  readonly size: number;
  readonly type: string;
  readonly bank: string;
}

/**
 * Parses the output of `dmidecode -t 17`. Its units are always binary, but version 3.7 prints GiB where earlier ones
 * print GB. systeminformation reads every unit but GB as megabytes.
 */
export const parseMemoryModules = (text: string): MemoryModule[] =>
  text
    .split(/^Memory Device$/m)
    .slice(1)
    .map((block) => {
      const fields = readPairs(block, ':');
      const [, count = '0', unit = 'K'] = /^(\d+) ([KMGT])I?B$/.exec(fields.get('Size')?.toUpperCase() ?? '') ?? [];
      const bank = fields.get('Bank Locator') ?? '';
      return {
        size: Number(count) * 1024 ** ('KMGT'.indexOf(unit) + 1),
        type: fields.get('Size') === 'No Module Installed' ? 'Empty' : (fields.get('Type') ?? 'Unknown'),
        bank: bank === '<BAD INDEX>' ? '' : bank,
      };
    });

/** Without dmidecode or the firmware's tables, all memory is one entry of the type `Unknown`. */
export function readMemoryModules(): MemoryModule[] {
  const modules = parseMemoryModules(spawnSync('dmidecode', ['-t', '17'], { encoding: 'utf8' }).stdout ?? '');
  return modules.length > 0 ? modules : [{ size: totalmem(), type: 'Unknown', bank: '' }];
}
