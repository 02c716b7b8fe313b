import type { LeasedJob } from './leased-job.js';

export interface HandlerOptions {
  /** The time between heartbeats, and thus how soon a handler learns of a cancellation. */
  heartbeatIntervalMs?: number | undefined;
  /** Receives the errors of handlers and of background requests. Default: `console.error`. */
  onError?: ((error: unknown, job?: LeasedJob) => void) | undefined;
}

/** Returns a listener that never throws, because that would end the heartbeats or the polling. */
export function errorListener({ onError }: HandlerOptions): (error: unknown, job?: LeasedJob) => void {
  const print = (error: unknown, job?: LeasedJob) =>
    console.error(`scheduled-db ${job?.webhookId ?? 'worker'}:`, error);
  return (error, job) => {
    try {
      (onError ?? print)(error, job);
    } catch (thrown) {
      print(thrown, job);
    }
  };
}
