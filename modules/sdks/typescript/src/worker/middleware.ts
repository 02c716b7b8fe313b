import type { LeasedJob, Middleware } from '../tasks/leased-job.js';

/** Calls `middleware` around `inner`. The attempt lasts as long as its work, even if the middleware doesn't wait. */
export async function callAround(middleware: Middleware, job: LeasedJob, inner: () => unknown): Promise<unknown> {
  let running: Promise<unknown> | undefined;
  let result: unknown;
  const next = () => {
    const outcome = (async () => {
      result = await inner();
      return result;
    })();
    const end = () => {
      running = undefined;
    };
    running = outcome;
    // The extra turn lets a middleware that doesn't wait return first, so that an immediate failure isn't lost.
    const settled = outcome.then().finally(end);
    settled.catch(() => {});
    return settled;
  };
  try {
    const returned = await middleware(job, next);
    await running;
    return returned === undefined ? result : returned;
  } finally {
    await running?.catch(() => {});
  }
}
