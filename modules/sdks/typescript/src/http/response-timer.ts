import { performance } from 'node:perf_hooks';
import { clearTimeout, setImmediate, setTimeout } from 'node:timers';

/** A timer that is this late shows that the event loop was blocked, so the request may not even have been sent. */
const BLOCKED_MS = 100;
const MAX_EXTENSION_MS = 2000;
const MAX_EXTENSIONS = 3;

/**
 * Calls `expire` when a request has had no response for `timeoutMs`, and returns the function that cancels this.
 *
 * @param start returns the time from which the limit counts, which can move forward
 */
export function startResponseTimer(timeoutMs: number, start: () => number, expire: () => void): () => void {
  let timer: NodeJS.Timeout | undefined;
  let extensions = 0;
  const wait = (ms: number) => {
    timer = setTimeout(check, ms, performance.now() + ms);
  };
  const check = (due: number) => {
    const now = performance.now();
    if (start() + timeoutMs > now) {
      wait(start() + timeoutMs - now);
    } else if (now - due > BLOCKED_MS && extensions++ < MAX_EXTENSIONS) {
      wait(Math.min(timeoutMs, MAX_EXTENSION_MS));
    } else {
      // Timers run before the event loop reads a response that has already arrived.
      setImmediate(() => timer && expire());
    }
  };
  wait(Math.max(1, start() + timeoutMs - performance.now()));
  return () => {
    clearTimeout(timer);
    timer = undefined;
  };
}
