import { path, type RequestOptions } from '../api/request.js';
import type { Execution, ExecutionDetails, Job } from '../api/schemas.js';
import { NotFoundError } from '../errors/errors.js';
import { outcomeError } from '../errors/outcome-errors.js';
import { pause, type Transport, WAIT_MS } from '../http/transport.js';

const FIRST_PAUSE_MS = 25;
const MAX_PAUSE_MS = 1000;
const FINAL_STATUSES = ['completed', 'failed', 'timeout', 'cancelled'];

/** The scheduled time of each enqueued job, which saves `awaitJob` from reading the job first. */
export const scheduledTimes = new WeakMap<object, string | undefined>();

/**
 * Waits for the outcome of a one-time job. The job is read again after each poll, because its execution can move, and
 * doesn't exist while the job is paused or waits for its predecessors.
 *
 * @param handler the handler that the job must have
 * @param scheduledAt where its execution probably is
 */
export async function awaitJob(
  transport: Transport,
  id: string,
  options?: RequestOptions,
  handler?: string,
  scheduledAt?: string,
): Promise<ExecutionDetails> {
  const read = async (time: string | undefined) => {
    const request = { ...options, query: { wait: `${WAIT_MS / 1000}s` }, waitMs: WAIT_MS };
    try {
      return time
        ? await transport.send<ExecutionDetails>('GET', path`/jobs/${id}/executions/${time}`, request)
        : undefined;
    } catch (error) {
      if (error instanceof NotFoundError) {
        return undefined;
      }
      throw error;
    }
  };
  /** Returns the time of an open execution, or else of the one that ended last. */
  const latest = async () => {
    const { executions } = await transport.send<{ executions: Execution[] }>(
      'GET',
      path`/jobs/${id}/executions`,
      options,
    );
    const end = ({ recorded_at }: Execution) => (recorded_at ? Date.parse(recorded_at) : Number.MAX_SAFE_INTEGER);
    return executions.sort((one, other) => end(other) - end(one))[0]?.scheduled_at;
  };
  /** A cancelled job's attempt can still complete, and isn't in the history while it runs. */
  const stillOpen = async () => {
    const request = { ...options, query: { job: id, status: 'open' } };
    const { executions } = await transport.send<{ executions: Execution[] }>('GET', '/executions', request);
    return executions[0]?.scheduled_at;
  };
  const isResult = (execution: ExecutionDetails | undefined): execution is ExecutionDetails & { completed_job: true } =>
    execution?.completed_job === true && (handler === undefined || execution.input?.handler === handler);
  const expected = await read(scheduledAt);
  if (isResult(expected)) {
    return expected;
  }
  for (let misses = 0; ;) {
    const job = await transport.send<Job>('GET', path`/jobs/${id}`, options);
    if (job.type !== 'one_time') {
      throw new TypeError(
        `The job "${id}" is ${job.type}; expected a one-time job. Pass one of its executions to executions.wait`,
      );
    }
    if (handler !== undefined && job.handler !== handler) {
      throw new TypeError(
        `The job "${id}" has ${job.handler ? `the handler "${job.handler}"` : 'no handler'}; expected "${handler}"`,
      );
    }
    const hasEnded = FINAL_STATUSES.includes(job.status);
    const stopping = job.status === 'cancelled' ? await stillOpen() : undefined;
    // A trigger of a finished job adds an execution, so an outcome counts only once the job has ended.
    const execution = await read(hasEnded ? (stopping ?? (await latest())) : (job.timestamp ?? job.next_due));
    if (isResult(execution) || (hasEnded && execution?.outcome)) {
      return execution;
    }
    if (hasEnded && !execution) {
      throw outcomeError(id, job.status, job.reason ?? 'its history has no execution');
    }
    misses = execution && !execution.outcome ? 0 : misses + 1;
    if (misses !== 1) {
      await pause(Math.min(MAX_PAUSE_MS, FIRST_PAUSE_MS * 2 ** Math.max(0, misses - 1)), options?.signal);
    }
  }
}

/** The receipts of duplicates, by their result or handle. */
export const holders = new WeakMap<object, { queue?: string; handler?: string }>();
