import type { Manifest } from '@rolecall/controller/offline';
import { writeExport } from '@rolecall/controller/offline';
import type { HostName, SiteContents } from '@rolecall/protocol';
import { sizeText } from '@rolecall/protocol/byte-size';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { diagnostic } from '@rolecall/protocol/diagnostic';
import type { Client } from '../client/client.ts';
import type { Context } from '../context.ts';
import { EXIT } from '../exit.ts';
import { openClient } from '../open.ts';
import type { ParameterOptions } from '../options/site-parameters.ts';
import { printFindings, uploadSite } from '../site.ts';
import { warn } from '../warn.ts';
import { gatherPackages, type OnSkipped } from './packages.ts';
import { progressLine } from './progress.ts';
import { Sources } from './sources.ts';

export interface ExportOptions extends ParameterOptions {
  readonly out: string;
  readonly like?: string;
  readonly packages?: boolean;
  readonly partial?: boolean;
}

/** Exports everything that a site's hosts download into a single file. */
export async function exportSite(context: Context, site: string | undefined, options: ExportOptions): Promise<number> {
  const client = openClient(context);
  const loaded = await uploadSite(client, context, site, options);
  if (!loaded.ok) {
    printFindings(loaded.findings, context);
    return EXIT.refused;
  }
  const like = (options.like ?? null) as HostName | null;
  const contents = await client.call('site.contents', { bundle: loaded.bundle, like });
  if (options.partial !== true) refuseUnseen(contents);
  const sources = new Sources(client, context);
  const missing = [...(contents.external ?? [])];
  const manifest = await gather(client, contents, sources, options, (name, reason) =>
    missing.push(`optional package ${name} (${reason})`),
  );
  const writing = progressLine(context, `writing ${options.out}`);
  const written = await writeExport(options.out, manifest, sources.contentOf, writing.on).finally(writing.end);
  sources.drop();
  warnAboutMissing(context, manifest);
  for (const what of missing) context.stderr.write(`not included: ${what}\n`);
  warnAboutUnqueried(context, contents);
  const { artifacts, packages } = manifest;
  const counts = `${artifacts.length} artifacts, ${packages?.count ?? 0} packages, the agent for ${architectures(manifest)}`;
  context.stdout.write(`${options.out}: ${counts}; ${sizeText(written.size)}\n${written.sha256}\n`);
  return EXIT.success;
}

const architectures = ({ agent }: Manifest): string =>
  agent.runtimes.map(({ architecture }) => architecture).join(', ');

function refuseUnseen({ unseen }: SiteContents): void {
  const [first] = unseen;
  if (first === undefined) return;
  const more = unseen.length === 1 ? '' : `; the same applies to ${unseen.length - 1} more`;
  throw new ControllerError('unseen', `cannot determine what ${first.instance} downloads (${first.why})${more}`, {
    hint: 'specify a similar host with --like, or skip these instances with --partial',
  });
}

async function gather(
  client: Client,
  contents: SiteContents,
  sources: Sources,
  options: ExportOptions,
  onSkipped: OnSkipped,
): Promise<Manifest> {
  const packages = options.packages === true;
  const artifacts: Manifest['artifacts'] = [];
  for (const artifact of contents.artifacts) {
    const { sha256, name, version } = artifact;
    artifacts.push({ sha256, name, version, size: await sources.size(artifact) });
  }
  const { version: release } = await client.call('status', {});
  const packageSpecs = contents.packages.map(({ name, version }) => (version === null ? name : `${name}=${version}`));
  return {
    schema: 'rolecall/offline/1',
    site: contents.site,
    release,
    agent: await client.call('offline.agent', {}),
    artifacts,
    packages:
      packages && packageSpecs.length > 0
        ? await gatherPackages(client, sources, packageSpecs, options, onSkipped)
        : null,
    lacks: {
      images: contents.images,
      packages: packages ? [] : packageSpecs,
      unseen: contents.unseen.map(({ instance }) => instance),
    },
  };
}

function warnAboutUnqueried(context: Context, { site, unqueried = [] }: SiteContents): void {
  if (unqueried.length === 0) return;
  const message = `the hosts of ${unqueried.join(', ')} were not queried, so downloads that depend on their state may be missing`;
  warn(context, site, diagnostic('check_skipped', message, 'export again once those hosts are enrolled and online'));
}

/** Warns about anything that hosts need but the export does not contain. */
function warnAboutMissing({ stderr }: Context, { lacks }: Manifest): void {
  const { images, packages, unseen } = lacks;
  for (const image of images) stderr.write(`not included: image ${image}\n`);
  if (packages.length > 0) stderr.write(`not included: ${packages.length} packages (add --packages to include them)\n`);
  for (const instance of unseen) stderr.write(`not included: downloads for ${instance}\n`);
}
