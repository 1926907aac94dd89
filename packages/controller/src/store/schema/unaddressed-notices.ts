import type { Migration } from '../migration.ts';

const sql = "UPDATE workflow_record SET kind = 'unaddressed-notice' WHERE kind = 'outbox/';";

/** Moves the notices without a destination out of `outbox/NAME`, where they passed for the queue of a nameless endpoint. */
export const unaddressedNoticeSchema: Migration = { id: 'unaddressed-notices-1', sql, postgres: sql };
