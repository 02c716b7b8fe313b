import { NotFoundError } from './errors.js';
import { outcomeError } from './outcome-errors.js';
import { path, type RequestOptions } from './request.js';
import type { Execution, ExecutionDetails, Job } from './schemas.js';
import { pause, type Transport, WAIT_MS } from './transport.js';

const FIRST_PAUSE_MS = 25;
const MAX_PAUSE_MS = 1000;
const FINAL_STATUSES = ['completed', 'failed', 'timeout', 'cancelled'];

/**
 * Waits for the outcome of a one-time job. The job is read again after each poll, because its execution can move, and
 * doesn't exist while the job is paused or waits for its predecessors.
 *
 * @param handler the handler that the job must have
 */
export async function awaitJob(
  transport: Transport,
  id: string,
  options?: RequestOptions,
  handler?: string,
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
  const newest = async () => {
    const request = { ...options, query: { limit: 1 } };
    const { executions } = await transport.send<{ executions: Execution[] }>(
      'GET',
      path`/jobs/${id}/executions`,
      request,
    );
    return executions[0]?.scheduled_at;
  };
  for (let misses = 0; ; ) {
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
    const execution =
      (await read(job.timestamp ?? job.next_due)) ?? (hasEnded ? await read(await newest()) : undefined);
    if (execution?.outcome) {
      return execution;
    }
    if (hasEnded && !execution) {
      throw outcomeError(id, job.status, job.reason ?? 'its history has no execution');
    }
    misses = execution ? 0 : misses + 1;
    await pause(Math.min(MAX_PAUSE_MS, FIRST_PAUSE_MS * 2 ** misses), options?.signal);
  }
}
