import type { Asked, Secret, z } from '@rolecall/roles';

/**
 * Where a set's services run: all on one host (`single`), all on each of several hosts (`ha`), on the hosts that the
 * site assigns (`scaled`), or in a Kubernetes cluster.
 */
export type Mode = 'single' | 'ha' | 'scaled' | 'kubernetes';

/** A component of the program that can be enabled in its configuration. */
export interface Service {
  /** Ports that the service listens on, keyed by name. */
  readonly ports?: Readonly<Record<string, number>>;
  /** Whether the service stores data in its directory on the host. If so, it cannot be moved without that data. */
  readonly keepsData?: boolean;
  /**
   * Whether the start guard keeps its stamp in the service's directory. Turn it off if the program replaces that
   * directory, or rejects or deletes unknown files in it. The guard then only stamps the parent.
   * @default true
   */
  readonly stamp?: boolean;
  /** Whether the site must provide a secret key for the service. */
  readonly hasKey?: boolean;
  /**
   * Readiness probe of the service's pods in `kubernetes` mode, as written in a pod manifest. By default, the first
   * port must accept connections. `periodSeconds` defaults to 2.
   *
   * @example
   *   { httpGet: { path: '/ready', port: 'http' } }
   */
  readonly readinessProbe?: Readonly<Record<string, unknown>>;
}

/** Resources that are private to a service, in every mode. */
export interface Own {
  /** Namespace for data stored elsewhere, such as a database name. */
  readonly space: string;
  readonly folder: string;
  readonly key: Secret | undefined;
}

/** Describes one process of the program, for generating its configuration. */
export interface Running<Settings, Name extends string> {
  readonly settings: Settings;
  readonly mode: Mode;
  /** Services that run in this process. */
  readonly services: readonly Name[];
  /** Address at which other processes reach this one. */
  readonly address: string;
  /** Addresses of each service. */
  readonly places: Readonly<Record<Name, readonly string[]>>;
  readonly own: Readonly<Record<Name, Own>>;
}

/** A program whose single binary runs the services listed in its configuration. */
export interface ServiceSet<Settings extends z.ZodObject, Services extends Readonly<Record<string, Service>>> {
  /** Name of the role, the unit, the system account and the directories. */
  readonly name: string;
  /** Path of the executable within the release. */
  readonly program: string;
  /** Schema of the program's own settings. */
  readonly settings: Settings;
  readonly services: Services;
  /** Name of the configuration file. */
  readonly configFile: string;
  readonly config: (running: Running<z.output<Settings>, keyof Services & string>) => string;
  /** Returns the command-line arguments. `configFile` is the full path of the configuration file. */
  readonly words: (
    running: Running<z.output<Settings>, keyof Services & string> & { readonly configFile: string },
  ) => readonly string[];
  /**
   * Returns the health probe for a process on a host. If there is none, all of its ports must accept connections.
   * Pods use each service's `readinessProbe` instead.
   */
  readonly probe?: (running: Running<z.output<Settings>, keyof Services & string>) => Asked<unknown> | undefined;
  /**
   * How the configuration refers to the pod's address, which is in the `POD_IP` environment variable.
   * @default '$(POD_IP)'
   */
  readonly podAddress?: string;
}

/** A service set with its type parameters erased. */
export type AnySet = Omit<ServiceSet<z.ZodObject, Readonly<Record<string, Service>>>, 'config' | 'words' | 'probe'> & {
  readonly config: (running: never) => string;
  readonly words: (running: never) => readonly string[];
  readonly probe?: (running: never) => Asked<unknown> | undefined;
};
