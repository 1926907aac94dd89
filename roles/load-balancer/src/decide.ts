import { type Answers, type Host, type RawAnswers, refuse, valuesByHost } from '@rolecall/roles';
import { configuration } from './config.ts';
import type { Params } from './params.ts';
import { CONFIG, DEFAULTS } from './places.ts';
import { MARK, refuseDropping } from './taking-over.ts';

/** What hosts have already, from this role or from somebody else. */
export interface Observed {
  readonly config: Answers<RawAnswers['file']>;
  /** Another configuration that HAProxy is started with. */
  readonly elsewhere: Answers<string>;
  /** The configuration is as the package brought it: nobody's wish. */
  readonly shipped: Answers<true>;
  /** Front ends that have a live back end. */
  readonly serving: Answers<readonly string[]>;
}

export interface Decision {
  /** Hosts whose configuration was read before it is written. */
  readonly asked: readonly string[];
  /** Front ends that some balancer serves now. A change must not leave them without a back end. */
  readonly serving: readonly string[];
}

/** The file that the settings of Debian's unit name in place of its own. */
export function readElsewhere({ content }: RawAnswers['file']): string | undefined {
  const named = /^\s*CONFIG=["']?([^"'\s]+)/m.exec(content)?.[1];
  return named === CONFIG ? undefined : named;
}

/**
 * A configuration that somebody wrote is replaced only where the site has all that it names.
 * @throws RoleError `bad_params` where something would be lost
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
      `HAProxy on ${host} reads ${path}, and this role writes ${CONFIG}: move it there, and take CONFIG out of ${DEFAULTS}`,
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
