import type { Blobs } from '../../content/blobs/blobs.ts';
import { importedAgent } from '../../store/content/offline.ts';
import type { Database } from '../../store/core/database.ts';
import { type AgentFiles, buildAgentFiles } from './agent-files.ts';

/** Returns this release's agent, falling back to an imported one if the build fails. */
export async function builtOrImported(database: Database, blobs: Blobs): Promise<AgentFiles> {
  try {
    return await buildAgentFiles();
  } catch (error) {
    const imported = await importedFiles(database, blobs);
    if (imported === undefined) throw error;
    return imported;
  }
}

async function importedFiles(database: Database, blobs: Blobs): Promise<AgentFiles | undefined> {
  const agent = await importedAgent(database);
  if (agent === undefined) return undefined;
  const { bundle, runtimes, hostFiles } = agent;
  return {
    bundle: { sha256: bundle.sha256, path: await blobs.pathOf(bundle.sha256) },
    runtimes: await Promise.all(
      runtimes.map(async ({ sha256, architecture, id }) => ({
        sha256,
        architecture,
        id,
        path: await blobs.pathOf(sha256),
      })),
    ),
    hostFiles,
  };
}
