// Loads a page's data and keeps it up to date.
import { useEffect, useRef, useState } from '../standalone.module.js';
import { ApiError } from './api.js';
import { useConnection } from './connection.js';

const RETRY_SECONDS = 5;
/** A search of several steps is repeated only after this multiple of its duration, to spare the server. */
const SEARCH_REST_FACTOR = 10;

/**
 * Calls `load` when the inputs change, after a lost connection returns, and periodically while the tab is visible.
 * A load that fails with a server or connection error is retried even without periodic loads.
 * @template T
 * @param {(show: (partial: T) => boolean) => Promise<T>} load can `show` intermediate results, which returns whether
 *   the data is still needed
 * @param {unknown[]} inputs JSON values that identify the data; data for other inputs is never returned
 * @param {number} [refreshSeconds] the delay between loads; 0 disables periodic loads
 * @returns {Source<T>}
 */
export function useData(load, inputs, refreshSeconds = 0) {
  const key = JSON.stringify(inputs);
  const [state, setState] = useState(/** @type {Partial<Source<T>> & {key?: string}} */ ({}));
  const [reloads, setReloads] = useState(0);
  const { reconnects } = useConnection();
  const latestLoad = useRef(load);
  latestLoad.current = load;

  useEffect(() => {
    let active = true;
    let loading = false;
    let needsRetry = false;
    let hasResult = false;
    let restUntil = 0;
    const run = async () => {
      if (loading) {
        return;
      }
      loading = true;
      const start = performance.now();
      /** @param {T} data */
      const show = data => {
        restUntil = start + (performance.now() - start) * SEARCH_REST_FACTOR;
        if (active && !hasResult) {
          setState({ key, data, loadedAt: new Date() });
        }
        return active;
      };
      const result = await latestLoad.current(show).then(
        data => ({ data, loadedAt: new Date(), error: undefined }),
        error => ({ error }));
      loading = false;
      hasResult ||= !result.error;
      needsRetry = Boolean(result.error) && !(result.error instanceof ApiError && result.error.status < 500);
      if (active) {
        setState(previous => ({ ...(previous.key === key && previous), key, ...result }));
      }
    };
    const refresh = () => (refreshSeconds || needsRetry) && !document.hidden && performance.now() > restUntil && run();
    run();
    const timer = setInterval(refresh, (refreshSeconds || RETRY_SECONDS) * 1_000);
    document.addEventListener('visibilitychange', refresh);
    return () => {
      active = false;
      clearInterval(timer);
      document.removeEventListener('visibilitychange', refresh);
    };
  }, [key, reloads, reconnects]);

  return { ...(state.key === key && state), reload: () => setReloads(n => n + 1) };
}
