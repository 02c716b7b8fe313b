// The options of `tryStep`, and the stored form of a failed try. All SDKs use that form, and the timeline reads it.
import { inspect } from 'node:util';
import { durationMs, retryDelayMs } from '../reporting/retry-after.js';
import type { TryStepOptions } from '../tasks/resumable.js';
import type { PassState } from './pass-state.js';

export const FAILED = '(failed)';
const MAX_ATTEMPTS = 100;
/** The backoff stops doubling here. */
const BACKOFF_CAP_MS = 3_600_000;
/** The same as for `retryAfter`. */
const MAX_BACKOFF_DAYS = 30;

export interface TryPolicy {
  attempts: number;
  backoffMs: number;
}

export interface FailedTry {
  /** The idempotency key of the first try. */
  key: string;
  reason: string;
  last: boolean;
  delay_ms?: number | undefined;
}

export function policyOf(pass: PassState, name: string, options: TryStepOptions): TryPolicy {
  const invalid = (subject: string, value: unknown, expected: string) =>
    pass.reject(`tryStep("${name}") has ${subject} ${inspect(value).slice(0, 200)}; expected ${expected}`);
  const { attempts = 3, backoff = '1s', ...unknown } = options;
  if (typeof options !== 'object' || Object.keys(unknown).length > 0) {
    throw invalid('the options', options, 'an object with only attempts and backoff');
  }
  if (!Number.isInteger(attempts) || attempts < 1 || attempts > MAX_ATTEMPTS) {
    throw invalid('attempts', attempts, `an integer from 1 to ${MAX_ATTEMPTS}`);
  }
  const backoffMs = typeof backoff === 'number' ? backoff : durationMs(String(backoff));
  if (!(backoffMs >= 0 && backoffMs <= MAX_BACKOFF_DAYS * 86_400_000)) {
    throw invalid('the backoff', backoff, `a duration such as '5s', or milliseconds, up to ${MAX_BACKOFF_DAYS} days`);
  }
  return { attempts, backoffMs };
}

export function delayMsAfter({ backoffMs }: TryPolicy, tries: number, retryAfter: string | undefined): number {
  const doubledMs = Math.min(backoffMs * 2 ** (tries - 1), Math.max(backoffMs, BACKOFF_CAP_MS));
  return retryDelayMs(retryAfter) ?? Math.ceil(doubledMs);
}

/** Matches only the exact form, because a plain step may store any other value with that key. */
export function failedTryOf(value: unknown): FailedTry | undefined {
  const failure = Object(Object(value)[FAILED]);
  const isFailedTry =
    typeof failure.key === 'string' &&
    typeof failure.reason === 'string' &&
    (failure.last === true || (failure.last === false && Number.isInteger(failure.delay_ms))) &&
    Object.keys(failure).length === (failure.last ? 3 : 4) &&
    Object.keys(Object(value)).length === 1;
  return isFailedTry ? failure : undefined;
}
