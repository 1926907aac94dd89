import type { Host, PendingRestart } from '@rolecall/resources';
import { pendingRestarts } from '@rolecall/resources/pending-restarts';

/** Memoizes a query so that it runs at most once per plan. */
function once<T>(query: () => Promise<T>): () => Promise<T> {
  let result: Promise<T> | undefined;
  return () => {
    result ??= query();
    return result;
  };
}

/**
 * Returns a read-only view of a host, for planning. `plannedRestarts` adds simulated pending restarts to a service's real
 * ones.
 */
export function readOnlyHost(host: Host, plannedRestarts: (service: string) => readonly PendingRestart[]): Host {
  return {
    isPlan: true,
    stat: (path) => host.stat(path),
    list: (path) => host.list(path),
    readFile: (path, only) => host.readFile(path, only),
    query: (argv, as) => host.query(argv, as),
    ...(host.guard === undefined ? {} : { guard: host.guard }),
    ...fastReaders(host),
    ...(host.facts === undefined ? {} : { facts: () => host.facts?.() ?? Promise.resolve() }),
    ...(host.refusePlace === undefined ? {} : { refusePlace: host.refusePlace }),
    ...(host.protections === undefined ? {} : { protections: host.protections }),
    ...(host.network === undefined ? {} : { network: once(host.network) }),
    ...(host.presented === undefined ? {} : { presented: host.presented }),
    ...(host.link === undefined ? {} : { link: { ...host.link, reconnect: refuse } }),
    packageScope: host.packageScope,
    owed: async (service) => [...(await pendingRestarts(host, service)), ...plannedRestarts(service)],
    writeFile: refuse,
    writeFiles: refuse,
    makeDirectory: refuse,
    makeDirectories: refuse,
    makeLink: refuse,
    setAttributes: refuse,
    removeEntry: refuse,
    run: refuse,
    unpack: refuse,
    settle: refuse,
  };
}

/** Returns the optional fast read methods that the host supports. */
function fastReaders({ lookAll, parsed, units }: Host): Pick<Host, 'lookAll' | 'parsed' | 'units'> {
  return {
    ...(lookAll === undefined ? {} : { lookAll }),
    ...(parsed === undefined ? {} : { parsed }),
    ...(units === undefined ? {} : { units }),
  };
}

const refuse = (): Promise<never> => Promise.reject(new Error('cannot modify the host during a plan'));
