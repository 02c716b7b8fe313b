import { type IdempotentOptions, once, path, type RequestOptions, type SendEventOptions } from '../api/request.js';
import type * as Api from '../api/schemas.js';
import { pause, WAIT_MS } from '../http/transport.js';
import { guardResult } from '../json/results.js';
import { awaitJob } from './job-outcome.js';
import { type Listing, Resource } from './resource.js';

const REPEAT_PAUSE_MS = 100;

/** Identifies an execution, as its `execution_id` does. `jobs.trigger` and the lists return such objects. */
export interface ExecutionId {
  job_id: string;
  scheduled_at: string;
}

/** The operations on the executions of all jobs. */
export class Executions extends Resource {
  /** Lists executions. Without a `status`, it lists those that failed or timed out. */
  list(filter?: Api.ListAllExecutionsQuery, options?: RequestOptions): Listing<Api.SettledExecution> {
    return this.paged('/executions', 'executions', filter, options);
  }

  /** Addresses the execution by its `execution_id`. */
  get(executionId: string, options?: RequestOptions): Promise<Api.ExecutionDetails>;
  /** Returns an execution with its attempts and the request that it sends. */
  get(id: ExecutionId, options?: RequestOptions): Promise<Api.ExecutionDetails>;
  async get(id: ExecutionId | string, options?: RequestOptions): Promise<Api.ExecutionDetails> {
    return guarded(await this.transport.send('GET', routeOf(id), options));
  }

  /** Addresses the execution by its `execution_id`. */
  getAttempt(executionId: string, attempt: number, options?: RequestOptions): Promise<Api.ExecutionDetails>;
  /** Returns an execution with the details of one attempt, for which `get` has returned `details_omitted`. */
  getAttempt(id: ExecutionId, attempt: number, options?: RequestOptions): Promise<Api.ExecutionDetails>;
  async getAttempt(id: ExecutionId | string, attempt: number, options?: RequestOptions): Promise<Api.ExecutionDetails> {
    return guarded(await this.transport.send('GET', routeOf(id), { ...options, query: { attempt } }));
  }

  /** Addresses the execution by its `execution_id`. */
  steps(executionId: string, options?: RequestOptions): Promise<Api.Step[]>;
  /** Returns the steps, sleeps, events and groups of children of an execution, oldest first. */
  steps(id: ExecutionId, options?: RequestOptions): Promise<Api.Step[]>;
  async steps(id: ExecutionId | string, options?: RequestOptions): Promise<Api.Step[]> {
    return (await this.transport.send<Api.ExecutionSteps>('GET', `${routeOf(id)}/steps`, options)).steps;
  }

  /** Waits until a one-time job has an outcome. Rejects with a `JobFailedError` if it ends without an execution. */
  wait(job: { readonly id: string }, options?: RequestOptions): Promise<Api.ExecutionDetails>;
  /** Addresses the execution by its `execution_id`. */
  wait(executionId: string, options?: RequestOptions): Promise<Api.ExecutionDetails>;
  /** Waits until an execution has an outcome. To limit the wait, pass a signal such as `AbortSignal.timeout(ms)`. */
  wait(id: ExecutionId, options?: RequestOptions): Promise<Api.ExecutionDetails>;
  async wait(id: ExecutionId | string | { id: string }, options?: RequestOptions): Promise<Api.ExecutionDetails> {
    if (typeof id !== 'string' && !('job_id' in id)) {
      return guarded(await awaitJob(this.transport, id.id, options));
    }
    const request = { ...options, query: { wait: `${WAIT_MS / 1000}s` }, waitMs: WAIT_MS };
    for (;;) {
      const execution = await this.transport.send<Api.ExecutionDetails>('GET', routeOf(id), request);
      if (execution.outcome) {
        return guarded(execution);
      }
      // A node that is stopping responds at once.
      await pause(REPEAT_PAUSE_MS, options?.signal);
    }
  }

  /** Addresses the execution by its `execution_id`. */
  cancel(executionId: string, body?: Api.ReasonRequest, options?: RequestOptions): Promise<Api.ExecutionDetails>;
  /** Cancels one open execution. The job keeps its schedule. */
  cancel(id: ExecutionId, body?: Api.ReasonRequest, options?: RequestOptions): Promise<Api.ExecutionDetails>;
  async cancel(
    id: ExecutionId | string,
    body?: Api.ReasonRequest,
    options?: RequestOptions,
  ): Promise<Api.ExecutionDetails> {
    return this.act(`${routeOf(id)}/cancel`, body, options);
  }

  /** Addresses the execution by its `execution_id`. */
  sendEvent(executionId: string, name: string, value?: unknown, options?: SendEventOptions): Promise<Api.EventReceipt>;
  /** Sends an event to an open execution. It is safe to repeat. */
  sendEvent(id: ExecutionId, name: string, value?: unknown, options?: SendEventOptions): Promise<Api.EventReceipt>;
  async sendEvent(
    id: ExecutionId | string,
    name: string,
    value?: unknown,
    options?: SendEventOptions,
  ): Promise<Api.EventReceipt> {
    return this.postEvent(routeOf(id), name, value, options);
  }

  /** Runs the finished execution with this `execution_id` again. */
  redeliver(executionId: string, body?: Api.RedeliveryRequest, options?: IdempotentOptions): Promise<Api.Placed>;
  /** Runs a finished execution again, with options for its checkpoint, steps, children and dependents. */
  redeliver(id: ExecutionId, body?: Api.RedeliveryRequest, options?: IdempotentOptions): Promise<Api.Placed>;
  async redeliver(
    id: ExecutionId | string,
    body?: Api.RedeliveryRequest,
    options?: IdempotentOptions,
  ): Promise<Api.Placed> {
    return this.act(`${routeOf(id)}/redeliver`, body, once(options, this.transport.timeoutMs));
  }

  /** Groups executions by their error. If the result has a `next_cursor`, continue with it and add up the groups. */
  async errors(filter?: Api.ListErrorGroupsQuery, options?: RequestOptions): Promise<Api.ErrorGroups> {
    return this.transport.send('GET', '/executions/errors', { ...options, query: filter });
  }

  /** Redelivers up to 1,000 finished executions, except those of one-time jobs that have completed since. */
  async redeliverAll(
    filter: Api.RedeliverAllExecutionsQuery,
    body?: Api.BulkRedeliveryRequest,
    options?: RequestOptions,
  ): Promise<Api.Redelivered> {
    // A retry would also redeliver the executions that have already run again and still match.
    const request = { ...options, query: filter, body, repeatable: filter.dry_run === true, isBulk: true };
    return this.transport.send('POST', '/executions/redeliver', request);
  }

  /** Starts the pending retries of up to 250 executions now. */
  async retryAll(filter: Api.RetryAllExecutionsQuery, options?: RequestOptions): Promise<Api.RetriedExecutions> {
    const repeatable = filter.dry_run === true;
    return this.transport.send('POST', '/executions/retry', { ...options, query: filter, repeatable });
  }
}

function guarded(execution: Api.ExecutionDetails): Api.ExecutionDetails {
  execution.attempts.forEach(guardResult);
  return guardResult(execution);
}

function routeOf(id: ExecutionId | string): string {
  if (typeof id !== 'string') {
    return path`/jobs/${id.job_id}/executions/${id.scheduled_at}`;
  }
  // Another text could name a route such as /executions/stats.
  if (!/.@-?\d+$/.test(id)) {
    throw new TypeError(`"${id}" is not an execution ID, such as nightly@1767323046006`);
  }
  return path`/executions/${id}`;
}
