import { type IdempotentOptions, once, path, type RequestOptions } from './request.js';
import { type Listing, Resource } from './resource.js';
import type * as Api from './schemas.js';

/** Identifies an execution. `jobs.trigger` and `executions.list` return such objects. */
export interface ExecutionId {
  job_id: string;
  scheduled_at: string;
}

/** The operations on the executions of all jobs. */
export class Executions extends Resource {
  /** Lists executions. Without a `status`, it lists those that failed or timed out. */
  list(filter?: Api.ListAllExecutionsQuery, options?: RequestOptions): Listing<Api.SettledPage['executions'][number]> {
    return this.paged('/executions', 'executions', filter, options);
  }

  /** Runs a finished execution again. */
  async redeliver(id: ExecutionId, body?: Api.ReasonRequest, options?: IdempotentOptions): Promise<Api.Placed> {
    return this.act(path`/jobs/${id.job_id}/executions/${id.scheduled_at}/redeliver`, body, once(options));
  }
}
