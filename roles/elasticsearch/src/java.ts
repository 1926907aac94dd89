import {
  type Answers,
  ask,
  type DiagnosticText,
  diagnostic,
  type Host,
  programText,
  type RawAnswers,
  refuse,
  type Step,
  step,
} from '@rolecall/roles';
import type { Params } from './params.ts';
import { seriesOf, titleOf } from './series.ts';

const JAVA_VERSION = programText(new URL('./java-version.sh', import.meta.url));

/** Returns the feature version in the output of `java -version`, where Java 8 calls itself 1.8. */
export function readJavaVersion({ stdout }: RawAnswers['command']): number | undefined {
  const version = /version "(?:1\.)?(\d+)/.exec(stdout)?.[1];
  return version === undefined ? undefined : Number(version);
}

export const askJavaVersion = ({ java }: Params) =>
  java === undefined
    ? null
    : ask.command(['sh', '-c', JAVA_VERSION, 'java-version', java.home], {
        timeoutMs: 40_000,
        parse: readJavaVersion,
      });

/** A recipe applies only this role, so a runtime from elsewhere must be installed already. */
export const requireJava = (hosts: readonly Host[], { java }: Params): readonly Step[] =>
  java === undefined || java.package !== undefined
    ? []
    : hosts.map((host, index) =>
        step.require(`java-${index + 1}`, `${host.name} has Java`, {
          on: host,
          ask: ask.command(['test', '-x', `${java.home}/bin/java`], {
            until: ({ exitCode }) =>
              exitCode === 0 || `${java.home} on ${host.name} has no Java yet: first apply a site that installs it`,
          }),
        }),
      );

/** Returns the version of a runtime that is not installed yet, if the site states it. */
function declaredVersion({ version, package: name }: NonNullable<Params['java']>): number | undefined {
  const inName = /^(?:openjdk|temurin|java)-(\d+)-/.exec(name ?? '')?.[1];
  return version ?? (inName === undefined ? undefined : Number(inName));
}

/** Rejects a Java version that the server does not support. Returns a warning if the version is unknown. */
export function checkJava(
  hosts: readonly Host[],
  { java, server }: Params,
  installed: Answers<number> = {},
): readonly DiagnosticText[] {
  const series = seriesOf(server);
  const { min, max } = series.java;
  const needs = `${titleOf(series)} needs Java ${min} ${max === undefined ? 'or later' : `to ${max}`}`;
  if (java === undefined) return series.bundlesJava ? [] : refuse(`${needs}, and its archive has none: set java`);
  const versions = hosts.map(({ name }) => {
    const answer = installed[name];
    return [name, answer?.is === 'value' ? answer.value : declaredVersion(java)] as const;
  });
  for (const [host, version] of versions) {
    if (version !== undefined && (version < min || version > (max ?? version)))
      refuse(`${needs}, but ${java.home} on ${host} is Java ${version}`);
  }
  const unknown = versions.find(([host, version]) => version === undefined && installed[host] !== undefined);
  return unknown === undefined
    ? []
    : [
        diagnostic(
          'check_skipped',
          `${needs}, and ${java.home} on ${unknown[0]} has no Java to check yet`,
          'set java.version to have it checked',
        ),
      ];
}
