import { type DiagnosticText, diagnostic, z } from '@rolecall/roles';
import type { Params } from './params.ts';

/** Parameters that kubeadm reads only when it creates the cluster. */
export type InitialSettings = Pick<Params, 'names' | 'proxy'>;

const documents = z.tuple([
  z.unknown(),
  z.object({ apiServer: z.object({ certSANs: z.array(z.string()) }) }),
  z.record(z.string(), z.json()),
]);

/** Reads the last applied parameters from found.sh's copy of kubeadm.yaml. */
export function readApplied(stdout: string): { readonly applied?: InitialSettings } {
  const texts = (stdout.match(/(?<=^config ).*/gm) ?? []).join('\n').split(/^---$/m).slice(1);
  try {
    const [, { apiServer }, { apiVersion: _version, kind: _kind, ...proxy }] = documents.parse(
      texts.map((text) => JSON.parse(text)),
    );
    return { applied: { names: apiServer.certSANs, proxy } };
  } catch {
    // The role has not written this file, so the site has not applied anything.
    return {};
  }
}

function leavesIn(value: unknown, path: string): readonly (readonly [string, unknown])[] {
  if (value === null) return [];
  if (typeof value !== 'object' || Array.isArray(value)) return [[path, value]];
  return Object.entries(value).flatMap(([key, inner]) => leavesIn(inner, `${path}.${key}`));
}

const hasObjects = (value: unknown): boolean => Array.isArray(value) && value.some((item) => typeof item === 'object');

function uncomparedChanges(applied: InitialSettings | undefined, { names, proxy }: InitialSettings): readonly string[] {
  const before = new Map(leavesIn(applied?.proxy ?? {}, 'proxy'));
  const after = new Map(leavesIn(proxy, 'proxy'));
  const removed = [
    ...(applied?.names ?? []).filter((name) => !names.includes(name)),
    ...[...before.keys()].filter((path) => !after.has(path)),
  ];
  const lists = [...after].filter(
    ([path, value]) => hasObjects(value) && JSON.stringify(value) !== JSON.stringify(before.get(path)),
  );
  return [...removed.map((name) => `removing ${name}`), ...lists.map(([path]) => `changing ${path}`)];
}

/** Warns about the changes that `settingsInEffect` cannot see, given the applied parameters. */
export function laterChangeWarnings(
  planes: readonly { readonly applied?: InitialSettings }[],
  params: InitialSettings,
): readonly DiagnosticText[] {
  return [...new Set(planes.flatMap(({ applied }) => uncomparedChanges(applied, params)))].map((change) =>
    diagnostic(
      'setting_not_in_effect',
      `${change} has no effect on an existing cluster, and plans will not repeat this after the apply`,
      'follow the steps under "Later changes" in the README of control-plane',
    ),
  );
}

/** The control plane upgrades kube-proxy on all nodes before the apply reaches the workers. */
export const imageWarnings = (
  planes: readonly { readonly version?: string }[],
  { images, release }: Params,
): readonly DiagnosticText[] =>
  images !== undefined && planes.some(({ version = release.version }) => version !== release.version)
    ? [
        diagnostic(
          'workers_need_new_images',
          'workers without a registry stop following changes to services until they have the new kube-proxy',
        ),
      ]
    : [];
