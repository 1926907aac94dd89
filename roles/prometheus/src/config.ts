import { hostPort, spanText } from '@rolecall/roles';
import type { Web } from './flags.ts';
import type { Params } from './params.ts';
import { RULES } from './paths.ts';
import { MARK } from './take-over.ts';
import { targetsByJob } from './targets.ts';

type Section = Readonly<Record<string, unknown>>;

/** A scrape job and the addresses of its known targets: those from other roles, and Prometheus itself. */
interface Job {
  readonly section: Section;
  readonly known: readonly string[];
}

const listIn = (of: unknown, name: string): readonly unknown[] => {
  const found = (of as Section | undefined)?.[name];
  return Array.isArray(found) ? found : [];
};

/** Merges targets from other roles into the site's settings for the job of the same name. */
function job(name: string, targets: readonly string[], overrides: Section = {}): Job {
  const configs = [...listIn(overrides, 'static_configs'), ...(targets.length === 0 ? [] : [{ targets }])];
  const section = { job_name: name, ...overrides, ...(configs.length === 0 ? {} : { static_configs: configs }) };
  return { section, known: targets };
}

/** Returns all scrape jobs. Includes a `prometheus` job that scrapes the server itself, unless the site defines one. */
function jobsOf({ scrape, jobs }: Params, { address, port, prefix }: Web): readonly Job[] {
  const { prometheus = [], ...places } = Object.fromEntries(targetsByJob(scrape));
  const selfTargets = [...new Set([hostPort(address, port), ...prometheus])];
  const own = job('prometheus', selfTargets, prefix === '' ? {} : { metrics_path: `${prefix}/metrics` });
  const siteJobNames = new Set(jobs.map(({ job_name }) => job_name));
  return [
    ...(siteJobNames.has('prometheus') ? [] : [own]),
    ...Object.entries(places).flatMap(([name, targets]) => (siteJobNames.has(name) ? [] : [job(name, targets)])),
    ...jobs.map((siteJob) => job(siteJob.job_name, { ...places, prometheus }[siteJob.job_name] ?? [], siteJob)),
  ];
}

/** Returns the minimum number of targets. Targets that the site's own jobs list or discover are not counted. */
export const targetsOf = (params: Params, web: Web): number =>
  jobsOf(params, web).reduce((sum, { known }) => sum + known.length, 0);

/** Returns the known targets as JOB=URL. The URLs are right only if the site has no jobs of its own. */
export const targetUrlsOf = (params: Params, web: Web): readonly string[] =>
  jobsOf(params, web).flatMap(({ section, known }) =>
    known.map((address) => `${section.job_name}=http://${address}${section.metrics_path ?? '/metrics'}`),
  );

/** Returns the sections other than `global` and `scrape_configs`, from `settings`, `rules` and `alertmanagers`. */
function sections({ settings, rules, alertmanagers }: Params): Section {
  const { global: _, ...others } = settings;
  const files = [...listIn(settings, 'rule_files'), ...Object.keys(rules).map((name) => `${RULES}/${name}.yml`)];
  const targets = alertmanagers.map(({ address, port }) => hostPort(address, port));
  const allAlertmanagers = [...listIn(settings.alerting, 'alertmanagers'), { static_configs: [{ targets }] }];
  return {
    ...others,
    ...(files.length === 0 ? {} : { rule_files: files }),
    ...(targets.length === 0
      ? {}
      : { alerting: { ...(settings.alerting as Section | undefined), alertmanagers: allAlertmanagers } }),
  };
}

/** Renders prometheus.yml. Values are written as JSON, which is valid YAML, with one job per line. */
export function configuration(params: Params, web: Web): string {
  const interval = spanText(params.interval);
  const global = { scrape_interval: interval, evaluation_interval: interval, ...(params.settings.global as Section) };
  const format = (value: unknown): string => (value === interval ? interval : JSON.stringify(value));
  return [
    `${MARK}: changes made here do not stay.`,
    'global:',
    ...Object.entries(global).map(([name, value]) => `  ${name}: ${format(value)}`),
    ...Object.entries(sections(params)).map(([name, value]) => `${name}: ${JSON.stringify(value)}`),
    'scrape_configs:',
    ...jobsOf(params, web).map(({ section }) => `  - ${JSON.stringify(section)}`),
    '',
  ].join('\n');
}
