import type { GraphNode } from '@rolecall/protocol';
import type { Context } from '../context.ts';
import type { Define } from '../define.ts';
import { EXIT } from '../exit.ts';
import { type ParameterOptions, parameterOptions } from '../options/site-parameters.ts';
import { printFindings, SITE_ARGUMENT, uploadSite } from '../site.ts';
import { connectOrStartTemporary } from '../temporary-controller.ts';
import { graphText } from '../views/graph-text.ts';

interface Options extends ParameterOptions {
  readonly dot?: boolean;
  readonly mermaid?: boolean;
  readonly json?: boolean;
}

/** `controller graph SITE`: shows the instances and their dependencies. */
export const define: Define = (command, context) => {
  parameterOptions(command)
    .argument(...SITE_ARGUMENT)
    .option('--dot', 'output in Graphviz DOT format')
    .option('--mermaid', 'output in Mermaid format')
    .option('--json', 'output as JSON')
    .action(async (site: string | undefined, options: Options) => {
      process.exitCode = await draw(context, site, options);
    });
};

async function draw(context: Context, site: string | undefined, options: Options): Promise<number> {
  await using controller = await connectOrStartTemporary(context);
  const { client } = controller;
  const loaded = await uploadSite(client, context, site, options);
  const { nodes, findings } = loaded.ok
    ? await client.call('site.graph', { bundle: loaded.bundle })
    : { nodes: [], findings: loaded.findings };
  printFindings(findings, context);
  if (findings.length > 0) return EXIT.refused;
  context.stdout.write(render(nodes, options));
  return EXIT.success;
}

function render(nodes: readonly GraphNode[], options: Options): string {
  if (options.json === true) return `${JSON.stringify({ schema: 'rolecall/graph/1', nodes })}\n`;
  return graphText(nodes, options.dot === true ? 'dot' : options.mermaid === true ? 'mermaid' : 'lines');
}
