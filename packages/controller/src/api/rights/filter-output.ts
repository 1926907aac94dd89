import type { ApiMethod, Grant, Output } from '@rolecall/protocol';
import { coversRunbook, coversSecret } from '@rolecall/protocol/grant-rights';
import type { Rights } from '../../auth/operators/rights.ts';
import { CONTENT_FILTERS } from './file-contents.ts';

type Filter = (output: never) => unknown;

interface Call {
  readonly method: ApiMethod;
  readonly input: unknown;
  readonly streams: boolean;
  /** The grants that allow the call. */
  readonly grants: readonly Grant[];
  readonly rights: Rights;
}

/** Removes secret names and file contents that the caller may not see from a method's output. */
export function filterOutput(call: Call, output: unknown): unknown {
  const filter = filterFor(call) as ((output: unknown) => unknown) | undefined;
  if (filter === undefined) return output;
  return call.streams ? filterEach(output as AsyncIterable<unknown>, filter) : Promise.resolve(output).then(filter);
}

function filterFor({ method, input, grants, rights }: Call): Filter | undefined {
  if (method === 'secrets.list') {
    return (rows: Output<'secrets.list'>) =>
      rows.filter(({ name }) => grants.some((grant) => coversSecret(grant, name)));
  }
  if (method === 'runbooks.list') {
    return (rows: Output<'runbooks.list'>) => rows.filter((row) => grants.some((grant) => coversRunbook(grant, row)));
  }
  const filter = CONTENT_FILTERS[method];
  // The output is already limited to the hosts of these grants.
  if (filter === undefined || grants.every((grant) => rights.readsFilesOnAllOf(grant))) return undefined;
  return (output) => filter(output, (host) => rights.readsFilesOn(host), input as object);
}

async function* filterEach(items: AsyncIterable<unknown>, filter: (item: unknown) => unknown): AsyncIterable<unknown> {
  for await (const item of items) yield filter(item);
}
