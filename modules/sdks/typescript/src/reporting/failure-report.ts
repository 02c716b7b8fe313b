import type { Wait } from '../api/schemas.js';
import { summaryOf } from '../errors/error-text.js';
import { messageOf } from '../errors/errors.js';
import { encode } from '../json/json.js';
import { JobFailure } from '../tasks/leased-job.js';
import type { Report } from './lease-reporter.js';
import { ignoredNote, retryDelay } from './retry-after.js';

const MAX_MESSAGE_CHARACTERS = 1024;
const MAX_LISTED_WAITS = 5;
const DEFAULT_RATE_LIMIT_DELAY = '30s';

/** Returns the fields of a failure that say what happened, and what happens next. */
export function failureFields(error: unknown, isShuttingDown: boolean, hasShutdownReturns: boolean): Partial<Report> {
  const options = error instanceof JobFailure ? error.options : {};
  const { final, rateLimited, wholeQueue } = options;
  const retryAfter = retryDelay(options.retryAfter) ?? (rateLimited ? DEFAULT_RATE_LIMIT_DELAY : undefined);
  const isShutdown = isShuttingDown && !final && retryAfter === undefined;
  const prefix = isShutdown ? 'the worker shut down: ' : '';
  const note = ignoredNote(options.retryAfter);
  return {
    error: shortenedMessage(error instanceof JobFailure ? messageOf(error) + note : prefix + summaryOf(error)),
    shutdown: (isShutdown && hasShutdownReturns) || undefined,
    final,
    retry_after: retryAfter,
    rate_limited: rateLimited === true || undefined,
    whole_queue: (rateLimited === true && wholeQueue === true) || undefined,
  };
}

/** Reduces a rejected report to one that the server may accept, or returns undefined if nothing is left to drop. */
export function reduced(report: Report): Report | undefined {
  if (encode(report.result).length > MAX_MESSAGE_CHARACTERS) {
    // The server, or a proxy, may accept only small requests.
    return { ...report, result: undefined, result_truncated: true };
  }
  const { token, action, error, final, shutdown, log, stack_trace, ...rest } = report;
  return Object.values(rest).some((value) => value !== undefined)
    ? { token, action, error, final, shutdown, log, stack_trace }
    : undefined;
}

/** Names the waits of a report for an error message. */
export function describeWaits(report: Partial<Report>): string {
  const names = (report.waits ?? [report]).flatMap((wait: Wait) => wait.name ?? wait.children ?? wait.event ?? []);
  const listed = names.slice(0, MAX_LISTED_WAITS).map((name) => `"${name}"`);
  if (names.length > 1) {
    return `one of the waits ${listed.join(', ')}${names.length > listed.length ? ' and others' : ''}`;
  }
  return names.length > 0 ? `the wait ${listed}` : report.delay ? 'the snooze' : 'a wait';
}

export function shortenedMessage(text: string): string {
  return String(text).slice(0, MAX_MESSAGE_CHARACTERS).toWellFormed();
}
