/** One schema change. Never edit a released migration; add a new one instead. */
export interface Migration {
  /** Unique and never reused, for example `hosts-1`. */
  readonly id: string;
  /** The statements for SQLite. */
  readonly sql: string;
  /** The statements for PostgreSQL. Omitted only by the migrations that `postgres/baseline.sql` includes. */
  readonly postgres?: string;
}
