// What handles know about jobs in the outbox. The SDK can't read the table, because it has no database connection.

import { nextJobId } from '../resources/job-ids.js';

const MAX_REMEMBERED_ROWS = 10_000;
const PROVISIONAL_ID = /^[\da-f]{8}-[\da-f]{4}-8[-\da-f]{21}$/;

export const REPLACE_FUNCTION = 'scheduled_db_replace';

export interface OutboxRow {
  readonly mayBeDuplicate: boolean;
  /** Is set only for the statement itself. An ID refers to whichever job the cluster has. */
  readonly isReplacement?: boolean;
}

/** The latest statements of this process, by job ID and oldest first. */
const recentRows = new Map<string, OutboxRow>();

/** The rows of the handles whose jobs may still be in the outbox. */
export const handleRows = new WeakMap<object, OutboxRow | undefined>();

export function rememberRow(id: string, row: OutboxRow): void {
  recentRows.delete(id);
  recentRows.set(id, row);
  if (recentRows.size > MAX_REMEMBERED_ROWS) {
    recentRows.delete(recentRows.keys().next().value as string);
  }
}

/** Returns the row of a statement, or of an ID for which this process has recently built one. */
export function rowOf(job: string | { readonly id: string }): OutboxRow | undefined {
  if (typeof job === 'object' && 'text' in job && String(job.text).includes(REPLACE_FUNCTION)) {
    return { mayBeDuplicate: false, isReplacement: true };
  }
  return typeof job === 'object'
    ? (recentRows.get(job.id) ?? { mayBeDuplicate: isProvisional(job.id) })
    : recentRows.get(job);
}

/** Returns a version 8 UUID, by which every relay recognizes a job that may turn out to be a duplicate. */
export function provisionalId(): string {
  const id = nextJobId();
  return `${id.slice(0, 14)}8${id.slice(15)}`;
}

export function isProvisional(id: string): boolean {
  return PROVISIONAL_ID.test(id);
}

export function duplicateError(id: string): TypeError {
  return new TypeError(
    `The job "${id}" was written to the outbox with a unique key, so it doesn't exist if another job holds that key. To refer to it, give it an id instead of a unique key`,
  );
}
