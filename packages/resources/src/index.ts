export { type CompareOptions, compare, type Found } from './contract/compare.ts';
export { ResourceError } from './contract/error.ts';
export type { Footprint, Protection } from './contract/footprint.ts';
export type {
  ArtifactFormat,
  Asker,
  CertificateRequest,
  Command,
  Completed,
  Entry,
  FileGuard,
  FileWrite,
  Guard,
  GuardResult,
  Host,
  HostLink,
  Looked,
  PendingRestart,
  PlacedDirectory,
  PlacedFile,
  PortQuestion,
  Presented,
  Unpacking,
} from './contract/host.ts';
export {
  type Alongside,
  type Disturbance,
  defineKind,
  type InputOf,
  type Kind,
  type ParamsOf,
} from './contract/kind.ts';
export type { Listener, Network, Outgoing } from './contract/network.ts';
export type { PackageDeclaration, PackageScope, RecordedStep } from './contract/package-scope.ts';
export type { FileContent, PathPrior, Prior } from './contract/prior.ts';
export type { AnyProvider, DeclaredFolder, Observed, PlannedWrite, Provider, Write } from './contract/provider.ts';
export type { FormerParts, Letting, Shared } from './contract/shared.ts';
export { type Kinds, type KnownKind, kinds } from './kinds.ts';
