export { readTar } from '@rolecall/agent/tar';
export { type Manifest, membersOf } from './manifest.ts';
export { aptResolveCommand, aptShowCommand, type PackageUri, repositoryIndex, stanzasOf, urisOf } from './packages.ts';
export { type Checked, checkExport } from './read.ts';
export { INSTALLED_SOURCES_COMMAND, installedSiblings } from './sibling-packages.ts';
export { aptProvidersCommand, providersIn, virtualDependencies } from './virtual-packages.ts';
export { type ContentOf, writeArchive, writeExport } from './write.ts';
