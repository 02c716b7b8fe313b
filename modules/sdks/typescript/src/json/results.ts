import { identify } from '../errors/error-identity.js';
import { ScheduledDbError } from '../errors/errors.js';
import { encode } from './json.js';

const MAX_RESULT_BYTES = 65_536;

/** A result was too large. The worker passes this to `onError`, and reading the `result` throws it. */
export class ResultTooLargeError extends ScheduledDbError {
  static {
    identify(ResultTooLargeError, 'ResultTooLargeError');
  }
}

/**
 * Replaces a result that is far too large with the start of its text. That still exceeds the limit, so the server flags
 * it instead of storing a string. Throws if the value isn't JSON.
 */
export function shortenedResult(value: unknown): unknown {
  const json = encode(value);
  return json.length > 2 * MAX_RESULT_BYTES ? json.slice(0, MAX_RESULT_BYTES + 1).toWellFormed() : value;
}

/** Makes reading a `result` throw if it is missing because of its size. The object can still be copied and printed. */
export function guardResult<
  T extends { job_id?: string; result?: unknown; result_truncated?: boolean; result_omitted?: boolean },
>(holder: T): T {
  if (!holder.result_truncated && !holder.result_omitted) {
    return holder;
  }
  // The start of a webhook's text response is still text, but the start of JSON is no longer JSON.
  if (typeof holder.result === 'string' && !/^\s*[[{"]/.test(holder.result)) {
    return holder;
  }
  const owner = holder.job_id ? ` of the job "${holder.job_id}"` : '';
  const reason = holder.result_truncated ? 'it was too large to store' : 'all results together are too large';
  return Object.defineProperty(holder, 'result', {
    configurable: true,
    enumerable: false,
    get() {
      throw new ResultTooLargeError(`The result${owner} is not available, because ${reason}`);
    },
  });
}
