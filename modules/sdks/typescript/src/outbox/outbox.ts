import { Buffer } from 'node:buffer';
import { inspect } from 'node:util';
import { hasSchedule } from '../api/job-input.js';
import type { JobRequest } from '../api/schemas.js';
import { encodeJob } from '../resources/job-creator.js';
import { nextJobId } from '../resources/job-ids.js';
import { currentSpan } from '../runtime/trace-context.js';
import {
  duplicateError,
  isProvisional,
  provisionalId,
  REPLACE_FUNCTION,
  rememberRow,
  rowOf,
} from '../tasks/outbox-rows.js';
import { checkTask, type Task, type UntypedTask } from '../tasks/task.js';
import type { Fixed, OneTimeOptions, TaskArguments, TaskJobOptions } from '../tasks/task-options.js';
import { delaySeconds } from './durations.js';
import { checkJob } from './job-check.js';

const MAX_JOB_BYTES = 1_048_576;
const JOB_ID = /^(?!\.\.?$)[\w.~:-]{1,128}$/;
/** Every parameter is text, because drivers differ in how they bind other types. */
const ARGUMENTS = "$1::text, statement_timestamp() + $2::text::float8 * interval '1 second', $3::text";

/** A PostgreSQL statement that writes one operation to the outbox. It has no effect until you run it and commit. */
export interface OutboxStatement {
  /** The SQL, with each of the placeholders `$1`, `$2` and so on once, in order. */
  readonly text: string;
  readonly values: (string | null)[];
  /** The job's ID. If another job holds its unique key, no job gets this ID. */
  readonly id: string;
}

/** Builds statements for your own transactions, whose rows `scheduled-db relay` sends. No method sends a request. */
export const outbox = {
  /**
   * Returns a statement that creates a job, like `db.enqueue`. A delay counts from when the statement runs.
   *
   * @throws ValidationError if the payload is invalid. Asynchronous validation is left to the worker
   * @throws TypeError if the server would reject an option
   */
  enqueue<Payload, Result, ParsedPayload, ParsedResult>(
    task: Task<Payload, Result, ParsedPayload, ParsedResult>,
    ...job: TaskArguments<Fixed<Payload>, OneTimeOptions>
  ): OutboxStatement {
    const request = jobOf(task, job[0], job[1]);
    const mayBeDuplicate = request.unique_key != null;
    const id = checkedId(request.id ?? (mayBeDuplicate ? provisionalId() : nextJobId()));
    const values = valuesOf({ ...request, id }, false);
    rememberRow(id, { mayBeDuplicate });
    return { text: `SELECT scheduled_db_enqueue(${ARGUMENTS}, ${request.id == null}) AS id`, values, id };
  },

  /**
   * Returns a statement that creates a job with any schedule, or replaces the one with its ID. A finished or cancelled
   * job runs again.
   *
   * @throws ValidationError if the payload is invalid. Asynchronous validation is left to the worker
   * @throws TypeError if the server would reject an option
   */
  replace<Payload, Result, ParsedPayload, ParsedResult>(
    task: Task<Payload, Result, ParsedPayload, ParsedResult>,
    payload: Fixed<Payload>,
    options: TaskJobOptions & { id: string },
  ): OutboxStatement {
    const request = jobOf(task, payload, options);
    const id = checkedId(request.id);
    const values = valuesOf(request, true);
    rememberRow(id, { mayBeDuplicate: false });
    return { text: `SELECT ${REPLACE_FUNCTION}(${ARGUMENTS}) AS id`, values, id };
  },

  /**
   * Returns a statement that cancels a job. One that is still in the outbox never runs, and a finished or missing one
   * is no error.
   *
   * @throws TypeError if `enqueue` has generated the ID for a job with a unique key
   */
  cancel(id: string): OutboxStatement {
    requireFinal(checkedId(id));
    return { text: 'SELECT scheduled_db_cancel($1::text) AS id', values: [id], id };
  },
};

function jobOf(task: UntypedTask, payload: unknown, options: TaskJobOptions | undefined): JobRequest {
  checkTask(task);
  const job = (task as Task<unknown>).job(payload, options);
  const misplaced = ['signal', 'timeoutMs', 'idempotencyKey'].find((option) => option in job);
  if (misplaced) {
    throw new TypeError(
      `${misplaced} is not an option of the outbox, which sends no request; expected job fields, such as id`,
    );
  }
  if (Array.isArray(job.after)) {
    job.after.map(checkedId).forEach(requireFinal);
  }
  return job;
}

function requireFinal(id: string): void {
  if (isProvisional(id) && rowOf(id)?.mayBeDuplicate) {
    throw duplicateError(id);
  }
}

function checkedId(id: unknown): string {
  if (typeof id !== 'string' || !JOB_ID.test(id)) {
    throw new TypeError(`id is ${inspect(id)}; expected 1 to 128 characters from A-Z a-z 0-9 . _ ~ - :`);
  }
  return id;
}

/** Returns the values for `ARGUMENTS`. An error in SQL would abort the transaction, so this checks the job. */
function valuesOf(job: JobRequest, replaces: boolean): (string | null)[] {
  const isDebounced = replaces && (job.max_delay != null || job.overlap_policy === 'queue');
  const { delay, ...withoutDelay } = job;
  if (job.max_delay != null && !(isDebounced && delay != null)) {
    throw new TypeError(`max_delay is ${inspect(job.max_delay)}; it is allowed only in outbox.replace, with delay`);
  }
  if (delay != null && !job.after && hasSchedule({ ...withoutDelay, manual: /^true$/i.test(String(job.manual)) })) {
    throw new TypeError(
      `delay is ${inspect(delay)}, but the job also has a timestamp or a schedule; expected only one`,
    );
  }
  const seconds = delay == null ? null : String(delaySeconds(delay));
  // The server counts these delays, from the end of the predecessors or from the latest request.
  const keepsDelay = isDebounced || job.after != null;
  const json = encodeJob(keepsDelay ? job : withoutDelay);
  const bytes = Buffer.byteLength(json);
  if (bytes > MAX_JOB_BYTES) {
    throw new RangeError(`The job has ${bytes} bytes; expected at most ${MAX_JOB_BYTES}`);
  }
  checkJob(job, replaces);
  return [json, keepsDelay ? null : seconds, currentSpan()?.traceparent ?? null];
}
