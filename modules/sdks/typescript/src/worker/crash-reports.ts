// Reports the error that has ended the process, so that the interrupted attempts show it.
//
// The listeners only observe: the application's own handlers decide whether the process ends, and Node.js prints the error
// and chooses the exit code as without them. The reports aren't failures, because nothing shows which job is to blame.
import { performance } from 'node:perf_hooks';
import { safely, traceOf } from '../errors/error-text.js';
import { postBlocking } from '../http/blocking-post.js';
import type { Transport } from '../http/transport.js';
import type { Attempt } from './attempt.js';

/** The longest delay of the exit. */
const TIMEOUT_MS = 2000;
/** An application's handler can clean up before it exits. After this time, it has survived the error. */
const MAX_ERROR_AGE_MS = 30_000;
const MAX_TRACE_BYTES = 4096;
/** With their logs, this many reports stay below the default limit of 1 MB for a request body. */
const REPORTS_PER_REQUEST = 32;
const MAX_REPORTS_PER_WORKER = 1000;

interface WatchedWorker {
  transport: Transport;
  attempts(): Iterable<Attempt>;
}

const workers = new Set<WatchedWorker>();
let uncaught: { trace: string; at: number } | undefined;

/** Reports a crash for the attempts of a worker, until the returned function is called. */
export function watchForCrash(worker: WatchedWorker): () => void {
  if (workers.add(worker).size === 1) {
    process.on('uncaughtExceptionMonitor', onUncaught).on('exit', onExit);
  }
  return () => {
    if (workers.delete(worker) && workers.size === 0) {
      process.off('uncaughtExceptionMonitor', onUncaught).off('exit', onExit);
    }
  };
}

function onUncaught(error: unknown): void {
  uncaught = { trace: traceOf(error, MAX_TRACE_BYTES), at: performance.now() };
}

function onExit(code: number): void {
  const known = uncaught && performance.now() - uncaught.at < MAX_ERROR_AGE_MS ? uncaught.trace : undefined;
  if (known === undefined && !code) {
    return;
  }
  const trace = known ?? `exit code ${code}`;
  safely(() => {
    const posts = [...workers].flatMap((worker) => postsOf(worker, trace));
    if (posts.length > 0) {
      postBlocking(posts, TIMEOUT_MS);
    }
  });
}

function postsOf({ transport, attempts }: WatchedWorker, trace: string) {
  const reports = [...attempts()].slice(0, MAX_REPORTS_PER_WORKER).flatMap((each) => each.crashReport(trace) ?? []);
  return Array.from({ length: Math.ceil(reports.length / REPORTS_PER_REQUEST) }, (_, index) =>
    reports.slice(index * REPORTS_PER_REQUEST, (index + 1) * REPORTS_PER_REQUEST),
  ).flatMap((chunk) => transport.detachedPost('/leases/batch', { reports: chunk }) ?? []);
}
