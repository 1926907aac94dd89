import type { HostName } from '@rolecall/protocol';
import { bytes } from '@rolecall/roles';
import { inUnitsOf } from './amounts.ts';
import { missingFact } from './not-measured.ts';
import { partsOf, requiredCpus, requiredSize, sumOf } from './required-size.ts';
import { type Check, type Found, factOf, hostsOf, placeOf, type Subject, usesOn, valueAt } from './subject.ts';

/** Checks each host's CPUs and memory against its roles. Memory requirements add up, while CPUs are shared. */
export const checkSizes: Check = (subject) => [
  ...checkKnownSizes(subject),
  ...missingFact(
    subject,
    'processors',
    (known, use) => !factOf(known, 'cpu') && sumOf(requiredCpus(subject, [use])) > 0,
  ),
  ...missingFact(
    subject,
    'memory',
    (known, use) =>
      !factOf(known, 'mem') && (requiredSize(subject, use).memory > 0 || use.role.needs.memoryFor !== undefined),
  ),
];

const checkKnownSizes: Check = (subject) =>
  hostsOf(subject).flatMap(([host, known]) => {
    const cpus = factOf(known, 'cpu')?.count;
    const memory = factOf(known, 'mem')?.total;
    return [
      ...(cpus === undefined ? [] : tooFewCpus(subject, host, cpus)),
      ...(memory === undefined ? [] : [...tooLittleMemory(subject, host, memory), ...tooLarge(subject, host, memory)]),
    ];
  });

function tooFewCpus(subject: Subject, host: HostName, available: number): Found[] {
  const parts = requiredCpus(subject, usesOn(subject, host));
  const wanted = sumOf(parts);
  const [largest] = parts;
  if (largest === undefined || available >= wanted) return [];
  return [
    {
      code: 'cpus_short',
      host,
      use: largest.use,
      what: 'processors',
      measured: `${available}`,
      wanted: `${wanted} for ${partsOf(parts, String)}`,
      todo: `give ${host} ${wanted} processors`,
      at: placeOf(subject, host),
    },
  ];
}

function tooLittleMemory(subject: Subject, host: HostName, available: number): Found[] {
  const parts = usesOn(subject, host).map((placed) => ({
    use: placed.use,
    amount: requiredSize(subject, placed).memory,
  }));
  const wanted = sumOf(parts);
  if (available >= wanted) return [];
  const show = inUnitsOf(wanted);
  return [
    {
      code: 'memory_short',
      host,
      what: 'memory',
      measured: show(available),
      wanted: `${show(wanted)} for ${partsOf(parts, (amount) => inUnitsOf(amount)(amount))}`,
      todo: `give ${host} ${show(wanted)} of memory, or assign fewer roles to it`,
      at: placeOf(subject, host),
    },
  ];
}

function tooLarge(subject: Subject, host: HostName, available: number): Found[] {
  return usesOn(subject, host).flatMap(({ use, role, params, document }): Found[] => {
    const rule = role.needs.memoryFor;
    const size = rule === undefined ? undefined : bytes.safeParse(valueAt(params, rule.param)).data;
    if (rule === undefined || size === undefined || size * rule.times <= available) return [];
    const show = inUnitsOf(size);
    return [
      {
        code: 'parameter_too_large',
        host,
        use,
        what: rule.param,
        measured: show(size),
        wanted: `at most ${show(available / rule.times)} (memory / ${rule.times})`,
        todo: `reduce ${rule.param} of ${use}, or give ${host} ${show(size * rule.times)} of memory`,
        at: document.source,
      },
    ];
  });
}
