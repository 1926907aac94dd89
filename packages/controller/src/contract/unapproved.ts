import type { Ask, HostName, Sha256, UseName } from '@rolecall/protocol';

/** The code that a question comes from. */
export interface QuestionSource {
  readonly bundle: Sha256;
  readonly use: UseName;
}

/** Limits a plan by an operator who needs approval. */
export interface UnapprovedPlan {
  /** Whether the operator needs approval on this host. */
  covers(host: HostName): boolean;
  /** Whether the question runs no program, or one that is already applied on this host. */
  mayAsk(source: QuestionSource, host: HostName, ask: Ask): Promise<boolean>;
  /** Whether the plan is for a recipe of an applied role, and the host is not one of its members yet. */
  isJoining(source: QuestionSource, host: HostName): Promise<boolean>;
}
