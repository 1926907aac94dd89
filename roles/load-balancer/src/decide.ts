import { type Answers, type Host, type RawAnswers, refuse, valuesByHost } from '@rolecall/roles';
import { configuration } from './config.ts';
import type { Params } from './params.ts';
import { CONFIG, DEFAULTS } from './places.ts';
import { MARK, refuseDropping } from './take-over.ts';

/** The existing HAProxy setup of each host, whether or not this role created it. */
export interface Observed {
  readonly config: Answers<RawAnswers['file']>;
  /** The path of the configuration file, if it is not the default. */
  readonly elsewhere: Answers<string>;
  /** Whether the configuration is the package's unmodified default. */
  readonly shipped: Answers<true>;
  /** Front ends that have a live back end. */
  readonly serving: Answers<readonly string[]>;
}

export interface Decision {
  /** Hosts whose configuration could be read during planning. */
  readonly asked: readonly string[];
  /** Front ends that some balancer serves now. A change must not leave them without a back end. */
  readonly serving: readonly string[];
}

/** Returns the `CONFIG` path from /etc/default/haproxy, or undefined if it is the default. */
export function readElsewhere({ content }: RawAnswers['file']): string | undefined {
  const path = /^\s*CONFIG=["']?([^"'\s]+)/m.exec(content)?.[1];
  return path === CONFIG ? undefined : path;
}

/**
 * Checks that the site covers every section of a hand-written configuration before it is replaced.
 * @throws RoleError `bad_params` if a section would be lost
 */
export function decide({
  use,
  params,
  peers,
  answers,
}: {
  readonly use: string;
  readonly params: Params;
  readonly peers: readonly Host[];
  readonly answers: Observed;
}): Decision {
  for (const [host, path] of valuesByHost(answers.elsewhere)) {
    refuse(
      `HAProxy on ${host} reads ${path}, but this role writes ${CONFIG}: move the file there, remove CONFIG from ${DEFAULTS}, and run "systemctl restart haproxy" on the host`,
    );
  }
  const shipped = new Set(valuesByHost(answers.shipped).map(([host]) => host));
  for (const [host, { content, size }] of valuesByHost(answers.config)) {
    if (content.startsWith(MARK) || shipped.has(host)) continue;
    if (new TextEncoder().encode(content).length < size) {
      refuse(
        `${CONFIG} on ${host} was written by hand and is too long to check: move it away once the site has its contents`,
      );
    }
    refuseDropping(host, CONFIG, content, configuration(params, use));
  }
  const served = new Set(valuesByHost(answers.serving).flatMap(([, names]) => names));
  const serving = Object.keys(params.frontends).filter((name) => served.has(name));
  return { serving, asked: peers.map(({ name }) => name).filter((name) => answers.config?.[name] !== undefined) };
}
