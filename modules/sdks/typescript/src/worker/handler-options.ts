import { inRange } from '../api/request.js';
import { MAX_TIMEOUT_MS } from '../http/transport.js';
import type { LeasedJob, Middleware } from '../tasks/leased-job.js';

export interface HandlerOptions {
  /** The time between heartbeats, and thus how soon a handler learns of a cancellation. */
  heartbeatIntervalMs?: number | undefined;
  /** How long a handler has to end after its signal is aborted, before it is abandoned. Default: 5,000. */
  stopTimeoutMs?: number | undefined;
  /** Runs around every handler. The first function is the outermost. */
  middleware?: readonly Middleware[] | undefined;
  /** Receives the errors of handlers and of background requests. Default: `console.error`. */
  onError?: ((error: unknown, job?: LeasedJob) => void) | undefined;
}

export function stopTimeoutOf({ stopTimeoutMs = 5000 }: HandlerOptions): number {
  return inRange('stopTimeoutMs', stopTimeoutMs, 1, MAX_TIMEOUT_MS);
}

export function middlewareOf({ middleware = [] }: HandlerOptions): Middleware[] {
  if (!Array.isArray(middleware) || middleware.some((each) => typeof each !== 'function')) {
    throw new TypeError('middleware is not an array of functions; expected a value such as [(job, next) => next()]');
  }
  return [...middleware];
}

/** Returns a listener that never throws or rejects, because that would end the heartbeats or the polling. */
export function errorListener({ onError }: HandlerOptions): (error: unknown, job?: LeasedJob) => void {
  const print = (error: unknown, job?: LeasedJob) =>
    console.error(`scheduled-db ${job?.executionId ?? 'worker'}:`, error);
  return (error, job) => {
    try {
      Promise.resolve((onError ?? print)(error, job)).catch((thrown: unknown) => print(thrown, job));
    } catch (thrown) {
      print(thrown, job);
    }
  };
}
