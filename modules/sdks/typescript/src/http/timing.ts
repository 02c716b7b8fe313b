import { performance } from 'node:perf_hooks';
import { clearTimeout, setTimeout } from 'node:timers';
import { MAX_TIMEOUT_MS, pause } from './transport.js';

/** Parses a duration in the form that the server writes, such as `PT1M30S`. Without one, there is no limit. */
export function milliseconds(duration: string | undefined): number {
  const [, hours = 0, minutes = 0, seconds = 0] = /^PT(?:(\d+)H)?(?:(\d+)M)?(?:([\d.]+)S)?$/.exec(duration ?? '') ?? [];
  return ((Number(hours) * 60 + Number(minutes)) * 60 + Number(seconds)) * 1000 || Infinity;
}

/** Waits for `work`, but for at most `ms`. */
export async function within(ms: number, work: Promise<unknown>): Promise<void> {
  const timer = new AbortController();
  await Promise.race([work, pause(ms, timer.signal)]);
  timer.abort();
}

/** Starts a timer, and returns the function that cancels it. `setTimeout` alone fires at once beyond 24 days. */
export function startTimer(ms: number, action: () => void): () => void {
  const deadline = performance.now() + ms;
  let timer: NodeJS.Timeout;
  const wait = (left: number) => {
    timer =
      left > MAX_TIMEOUT_MS
        ? setTimeout(() => wait(deadline - performance.now()), MAX_TIMEOUT_MS)
        : setTimeout(action, Math.max(0, left));
  };
  wait(ms);
  return () => clearTimeout(timer);
}

/** Waits for `work`, but rejects as soon as `signal` is aborted. */
export function abortable<T>(work: Promise<T>, signal: AbortSignal | undefined): Promise<T> {
  if (!signal) {
    return work;
  }
  return new Promise((resolve, reject) => {
    const abort = () => reject(signal.reason);
    signal.aborted ? abort() : signal.addEventListener('abort', abort);
    void work.then(resolve, reject).finally(() => signal.removeEventListener('abort', abort));
  });
}
