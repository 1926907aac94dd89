import type { Facts } from '@rolecall/protocol';
import { sizeText } from '@rolecall/protocol/byte-size';
import { table } from './table.ts';

const MAX_LISTED = 5;

type Unknown = { readonly unknown: string };

function rows<Fact extends object>(
  title: string,
  fact: Fact,
  linesOf: (known: Exclude<Fact, Unknown>) => readonly string[],
): readonly string[][] {
  const lines = 'unknown' in fact ? [`unknown: ${fact.unknown}`] : linesOf(fact as Exclude<Fact, Unknown>);
  const more = lines.length > MAX_LISTED ? [`and ${lines.length - MAX_LISTED} more`] : [];
  const [first = 'none', ...others] = [...lines.slice(0, MAX_LISTED), ...more];
  return [[title, first], ...others.map((line) => ['', line])];
}

const listOf = (...parts: readonly (string | false | undefined)[]): string => parts.filter(Boolean).join(', ');

/** Summarizes a host on one screen. */
export const hardwareText = (host: string, facts: Facts): string =>
  table(
    ['Host', host],
    [
      ...rows('System', facts.os, ({ name, architecture }) => [listOf(name, architecture)]),
      ...rows('Kernel', facts.kernel, ({ release }) => [release]),
      ...rows('Machine', facts.hardware, ({ manufacturer, model }) => [listOf(manufacturer, model) || 'unknown']),
      ...rows('Virtualisation', facts.virtualisation, ({ kind }) => [kind]),
      ...rows('CPU', facts.cpu, ({ count, model }) => [`${count} × ${model}`]),
      ...rows('Memory', facts.mem, ({ total, swap }) => [
        listOf(sizeText(total), swap > 0 && `${sizeText(swap)} of swap`),
      ]),
      ...rows('Disks', facts.disks, (disks) =>
        disks.map(({ name, size, model }) => listOf(name, sizeText(size), model)),
      ),
      ...rows('Network', facts.net, ({ interfaces }) =>
        interfaces
          .filter(({ name }) => name !== 'lo')
          .map(({ name, addresses, up }) => listOf(name, addresses[0], !up && 'down')),
      ),
    ],
  );
