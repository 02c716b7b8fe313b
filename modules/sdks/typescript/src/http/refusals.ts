import type { Problem } from '../api/schemas.js';
import type { HttpResponse } from './connection.js';

const FIRST_BACKOFF_MS = 50;
const MAX_BACKOFF_MS = 2000;
/** Each new connection may lead to another node, so this many attempts follow each other quickly. */
const QUICK_ATTEMPTS = 12;
const MAX_QUICK_BACKOFF_MS = 250;
/** A node sends this `Retry-After` whenever it is unavailable, which says nothing about the other nodes. */
const GENERAL_RETRY_AFTER_MS = 1000;

/** Returns the problem in an error response, or describes the response if it comes from a proxy. */
export function problemOf({ status, body }: HttpResponse): Problem {
  try {
    const problem = JSON.parse(body) as Problem;
    if (typeof problem.detail === 'string') {
      return { ...problem, status };
    }
  } catch {
    // The body is described below.
  }
  return { type: 'about:blank', title: `Status ${status}`, status, detail: `status ${status} ${body.slice(0, 200)}` };
}

/** Returns an exponential backoff with jitter. Unless the retry is a quick one, it is at least `Retry-After`. */
export function backoffMs(failures: number, refusal: HttpResponse | undefined): number {
  const retryAfterMs = Number(refusal?.headers['retry-after']) * 1000 || 0;
  const isQuick = failures < QUICK_ATTEMPTS && refusal?.status !== 429 && retryAfterMs <= GENERAL_RETRY_AFTER_MS;
  const half = Math.min(isQuick ? MAX_QUICK_BACKOFF_MS : MAX_BACKOFF_MS, FIRST_BACKOFF_MS * 2 ** failures) / 2;
  return Math.max(isQuick ? 0 : retryAfterMs, half) + Math.random() * half;
}
