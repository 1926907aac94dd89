import type { Advisory } from '@rolecall/protocol/api/vulnerabilities';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { diagnostic } from '@rolecall/protocol/diagnostic';
import { z } from 'zod';
import type { Client } from '../client/client.ts';
import type { Context } from '../context.ts';
import { printable } from '../views/printable.ts';
import { warn } from '../warn.ts';
import { parseOsv } from './osv.ts';
import { readJsonFiles } from './read-records.ts';

const BATCH_BYTES = 200_000;
const BATCH_RECORDS = 1_000;

/** Sends OSV records to the controller. A release counts as up to date only if every record could be read. */
export async function importAdvisories(client: Client, context: Context, source: string): Promise<void> {
  const { stdout, stderr } = context;
  const skipped = new Set<string>();
  const completes: Record<string, { modified: number; count: number }> = {};
  const batch: Advisory[] = [];
  let [count, bytes, failures] = [0, 0, 0];
  const parse = (name: string, text: string): readonly Advisory[] => {
    try {
      return [JSON.parse(text)].flat().map((record) => parseOsv(record, skipped));
    } catch (error) {
      const reason = error instanceof z.ZodError ? z.prettifyError(error) : (error as Error).message;
      if (failures++ < 20) stderr.write(`${printable(`error: ${name}: ${reason}`)}\n`);
      return [];
    }
  };
  for await (const [name, text] of readJsonFiles(source)) {
    for (const advisory of parse(name, text)) {
      const size = JSON.stringify(advisory).length;
      if (bytes + size > BATCH_BYTES || batch.length === BATCH_RECORDS) {
        await client.call('advisories.import', { advisories: batch.splice(0) });
        bytes = 0;
      }
      batch.push(advisory);
      bytes += size;
      count++;
      // A release at its end of life keeps only withdrawn records, which must not make it look up to date.
      const maintained = advisory.affected.filter(({ withdrawn }) => !withdrawn);
      for (const release of new Set(maintained.map((entry) => entry.release))) {
        const before = completes[release] ?? { modified: 0, count: 0 };
        completes[release] = { modified: Math.max(before.modified, advisory.modified), count: before.count + 1 };
      }
    }
  }
  const { partial } = await client.call('advisories.import', {
    advisories: batch,
    ...(failures === 0 && { completes }),
  });
  for (const release of partial)
    warn(
      context,
      release,
      diagnostic(
        'advisories_incomplete',
        'it was not marked as up to date, because this import lacks most of its advisories',
      ),
    );
  if (skipped.size > 0) stderr.write(`Skipped unsupported ecosystems: ${printable([...skipped].sort().join(', '))}\n`);
  if (failures > 0 || count === 0) {
    throw new ControllerError('usage', `the import is incomplete. Records read: ${count}. Invalid files: ${failures}`, {
      hint: 'import a complete set of OSV records',
    });
  }
  stdout.write(
    `Imported ${count} advisories for ${Object.keys(completes).sort().join(', ') || 'no supported release'}.\n`,
  );
}
