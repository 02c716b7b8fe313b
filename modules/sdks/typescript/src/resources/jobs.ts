import { type JobInput, withTextDelay } from '../api/job-input.js';
import {
  type IdempotentOptions,
  once,
  path,
  type RequestOptions,
  type RevisionOptions,
  type SendEventOptions,
} from '../api/request.js';
import type * as Api from '../api/schemas.js';
import { NotFoundError } from '../errors/errors.js';
import type { TransportRequest } from '../http/transport.js';
import { sharedByCalls } from '../runtime/workerd.js';
import type { ExecutionId } from './executions.js';
import { encodeJob, JobCreator } from './job-creator.js';
import { holders, scheduledTimes } from './job-outcome.js';
import { Listing, Resource } from './resource.js';

const MAX_BATCH_REPEATS = 3;

/** A JSON merge patch: objects are merged, and `null` removes a field. */
export type JobPatch = { [Field in keyof Api.JobRequest]?: Patch<Api.JobRequest[Field]> };
type Patch<T> = null | (T extends Date | unknown[] ? T : T extends object ? { [Key in keyof T]?: Patch<T[Key]> } : T);
type PatchInput = Omit<JobPatch, 'delay'> & { delay?: string | number | null | undefined };

export interface BatchOptions extends IdempotentOptions {
  /** Stores all jobs or none. */
  atomic?: boolean | undefined;
}

export interface ReplaceOptions extends IdempotentOptions, RevisionOptions {}

/** A job that `enqueue` has stored. */
export interface EnqueuedJob {
  readonly id: string;
  /** False if a job with the same ID, idempotency key or `unique_key` existed. */
  readonly created: boolean;
  /** Whether this is an earlier job that holds the `unique_key`. */
  readonly duplicate: boolean;
}

/** A job that `create` has stored or found. */
export interface CreatedJob extends Api.Job {
  /** False if a job with the same ID, idempotency key or `unique_key` existed. It isn't enumerable, as it isn't a field. */
  readonly created?: boolean;
}

/** The operations on jobs. */
export class Jobs extends Resource {
  readonly #creator = sharedByCalls(() => new JobCreator(this.transport));

  /** Creates a job exactly once, however often the request is retried. Concurrent calls share requests. */
  async create(job: JobInput, options?: IdempotentOptions): Promise<CreatedJob> {
    const { body, status } = await this.#creator().create(job, options);
    return Object.defineProperty(body, 'created', { value: status === 201 });
  }

  /**
   * Creates a job that runs now, unless it has a schedule such as `delay`. It costs less than `create`, and returns only
   * the ID. Retries create one job, provided that nobody deletes or replaces the job before the promise resolves.
   */
  async enqueue(job: JobInput, options?: IdempotentOptions): Promise<EnqueuedJob> {
    const { body, status } = await this.#creator().enqueue(job, options);
    const stored = { id: body.id, created: status === 201, duplicate: body.duplicate === true };
    scheduledTimes.set(stored, body.next_due);
    if (stored.duplicate) {
      holders.set(stored, body);
    }
    return stored;
  }

  /** Creates up to 10,000 jobs in one request. Unless it is `atomic`, check `refused` in the result. */
  async createMany(jobs: readonly JobInput[], options: BatchOptions = {}): Promise<Api.BatchResult> {
    if (jobs.length === 0) {
      return { results: [], created: 0, existing: 0, refused: 0 };
    }
    const timeoutMs = options.timeoutMs ?? Math.max(this.transport.timeoutMs, jobs.length * 6);
    const json = `[${jobs.map(encodeJob).join()}]`;
    const keyed = once({ ...options, timeoutMs: timeoutMs * (1 + MAX_BATCH_REPEATS) }, timeoutMs);
    const request = { ...keyed, timeoutMs, query: { atomic: options.atomic }, json };
    return this.#creator().inOrder(jobs, request, () => this.#sendBatch(request));
  }

  async #sendBatch(request: TransportRequest): Promise<Api.BatchResult> {
    const isUncertain = ({ results }: Api.BatchResult) => results.some(({ status }) => status === 503);
    let result = await this.transport.send<Api.BatchResult>('POST', '/jobs/batch', request);
    // A failover can interrupt a batch. Repeating it with the same key stores only the remaining jobs.
    for (let repeats = 0; repeats < MAX_BATCH_REPEATS && isUncertain(result); repeats++) {
      result = await this.transport.send('POST', '/jobs/batch', request);
    }
    return result;
  }

  /** Validates a job and returns its first scheduled times, without storing it. */
  async preview(job: JobInput, options?: RequestOptions): Promise<Api.Preview> {
    return this.act('/jobs?dry_run=true', withTextDelay(job), options);
  }

  async get(id: string, options?: RequestOptions): Promise<Api.Job> {
    return this.transport.send('GET', path`/jobs/${id}`, options);
  }

  /** Returns the job, or undefined if it doesn't exist. */
  async find(id: string, options?: RequestOptions): Promise<Api.Job | undefined> {
    try {
      return await this.get(id, options);
    } catch (error) {
      if (error instanceof NotFoundError && error.type === '/problems/not-found') {
        return undefined;
      }
      throw error;
    }
  }

  list(filter?: Api.ListJobsQuery, options?: RequestOptions): Listing<Api.Job> {
    return this.paged('/jobs', 'jobs', filter, options);
  }

  /** Creates the job with this ID, or replaces it. */
  async put(id: string, job: JobInput, options?: ReplaceOptions): Promise<Api.Job> {
    const route = path`/jobs/${id}`;
    const request = { ...once(options, this.transport.timeoutMs), json: encodeJob(job) };
    return this.#creator().inOrder([job], request, () => this.transport.send('PUT', route, request));
  }

  /** Changes only the given fields. */
  async update(id: string, patch: PatchInput, options?: ReplaceOptions): Promise<Api.Job> {
    return this.transport.send('PATCH', path`/jobs/${id}`, {
      ...once(options, this.transport.timeoutMs),
      body: withTextDelay(patch),
    });
  }

  /** Deletes the job and its history. */
  async delete(id: string, options?: RevisionOptions): Promise<void> {
    return this.remove(path`/jobs/${id}`, options);
  }

  /** Cancels the job and keeps its history. */
  async cancel(id: string, body?: Api.ReasonRequest, options?: RevisionOptions): Promise<Api.Cancelled> {
    return this.act(path`/jobs/${id}/cancel`, body, options);
  }

  /** Holds everything that isn't running, including retries. */
  async pause(id: string, body?: Api.PauseRequest, options?: RevisionOptions): Promise<Api.Job> {
    return this.act(path`/jobs/${id}/pause`, body, options);
  }

  async resume(id: string, body?: Api.ResumeRequest, options?: RevisionOptions): Promise<Api.Job> {
    return this.act(path`/jobs/${id}/resume`, body, options);
  }

  /** Ends the failure of a recurring or manual job that someone has handled by hand, and resolves its alert. */
  async acknowledge(id: string, options?: RevisionOptions): Promise<Api.Job> {
    return this.act(path`/jobs/${id}/acknowledge`, undefined, options);
  }

  /** Runs a job now, or after its open executions. A one-time job starts its pending execution, if it has one. */
  async trigger(id: string, body?: Api.TriggerRequest, options?: IdempotentOptions): Promise<Api.Placed> {
    return this.act(path`/jobs/${id}/trigger`, body, once(options, this.transport.timeoutMs));
  }

  /** Starts the next attempt without waiting for its backoff. */
  async retry(id: string, options?: IdempotentOptions): Promise<Api.Job> {
    return this.act(path`/jobs/${id}/retry`, undefined, once(options, this.transport.timeoutMs));
  }

  /** Sends an event to the execution of a one-time job. It is safe to repeat. */
  async sendEvent(id: string, name: string, value?: unknown, options?: SendEventOptions): Promise<Api.EventReceipt> {
    return this.postEvent(path`/jobs/${id}`, name, value, options);
  }

  /** Runs the scheduled times of a past period. */
  async backfill(id: string, body: Api.BackfillRequest, options?: RevisionOptions): Promise<Api.Backfilled> {
    return this.transport.send('POST', path`/jobs/${id}/backfill`, { ...options, body });
  }

  /** Applies one action to a page of the matching jobs. Repeat it with `cursor` while there is a `next_cursor`. */
  async bulk(body: Api.BulkRequest, filter?: Api.ChangeJobsQuery, options?: RequestOptions): Promise<Api.BulkResult> {
    const repeatable = filter?.dry_run || !['trigger', 'retry', 'move'].includes(body.action);
    return this.transport.send('POST', '/jobs/bulk', { ...options, query: filter, body, repeatable, isBulk: true });
  }

  /** Returns the upcoming scheduled times. */
  async next(id: string, query?: Api.ListNextQuery, options?: RequestOptions): Promise<Api.DueInstants> {
    return this.transport.send('GET', path`/jobs/${id}/next`, { ...options, query });
  }

  /** Explains why the job did or didn't run at a time. */
  async explain(id: string, query: Api.ExplainJobQuery, options?: RequestOptions): Promise<Api.Explanation> {
    return this.transport.send('GET', path`/jobs/${id}/explain`, { ...options, query });
  }

  /** Returns the jobs that are connected to this one by `after`, with their states in one run. */
  async graph(id: string, query?: Api.GetJobGraphQuery, options?: RequestOptions): Promise<Api.JobGraph> {
    return this.transport.send('GET', path`/jobs/${id}/graph`, { ...options, query });
  }

  /** Lists the job's history, newest first. */
  executions(
    id: string,
    query?: Api.ListExecutionsQuery,
    options?: RequestOptions,
  ): Listing<Api.Execution & ExecutionId> {
    const history = this.paged<Api.Execution>(path`/jobs/${id}/executions`, 'executions', query, options);
    return new Listing(async (cursor) => {
      const page = await history.page(cursor);
      return { ...page, items: page.items.map((each) => ({ job_id: id, ...each })) };
    });
  }
}
