export type { AgentBuild, AgentForHosts, BuildOptions } from './build-agent.ts';
export { buildExchangeWorker } from './exchange-worker.ts';
export { agentForHosts } from './for-hosts.ts';
export { type HostFile, hostFiles } from './host-files.ts';
export { repackWithZstd } from './repack.ts';

/** Imported lazily, because a published package ships a prebuilt agent and lacks some of the build dependencies. */
export const buildAgent = async (options?: import('./build-agent.ts').BuildOptions) =>
  (await import('./build-agent.ts')).buildAgent(options);
