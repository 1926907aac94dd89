/** Helpers for writing the provider of a custom kind. None of them depends on the schema library. */

export { type DiagnosticText, diagnostic, joinDiagnostics } from '@rolecall/protocol/diagnostic';
export type {
  Command,
  Completed,
  Entry,
  FileWrite,
  Host,
  Observed,
  ParamsOf,
  PendingRestart,
  /** @deprecated Use `PendingRestart`. */
  PendingRestart as Owed,
  Prior,
  Provider,
  Write,
} from '@rolecall/resources';
export { runChecked, succeeded } from '@rolecall/resources/checked';
export { ResourceError } from '@rolecall/resources/error';
export { capturePaths, filePriors, restorePaths } from '@rolecall/resources/path-prior';
export { pendingRestarts } from '@rolecall/resources/pending-restarts';
export { readEach, readTogether } from '@rolecall/resources/read-each';
export { lookAtFile, parsedFile, putFile } from '@rolecall/resources/regular-file';
