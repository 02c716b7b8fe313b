import type * as Api from '../api/schemas.js';
import { guardResult } from '../json/results.js';
import type { JobFacts } from './attempt-context.js';

/** Returns the fields of a lease as a handler sees them. */
export function factsOf(lease: Api.GrantedLease): JobFacts {
  return {
    id: lease.job_id,
    handler: lease.handler,
    executionId: lease.execution_id,
    webhookId: lease.execution_id,
    scheduledAt: new Date(lease.scheduled_at),
    movedFrom: lease.moved_from === undefined ? undefined : new Date(lease.moved_from),
    attempt: lease.attempt,
    isLastAttempt: lease.last_attempt === true,
    fence: lease.fence,
    priority: lease.priority,
    concurrencyKey: lease.concurrency_key,
    data: lease.data,
    checkpoint: lease.checkpoint ?? undefined,
    after: lease.after?.map(guardResult) ?? [],
    traceparent: lease.traceparent,
  };
}
