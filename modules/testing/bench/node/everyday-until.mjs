import { setTimeout as sleep } from 'node:timers/promises';

const CHECK_INTERVAL_MS = 2;
const CHECK_TIMEOUT_MS = 60_000;

/** Waits until a server reports that a condition is true. */
export async function until(/** @type {string} */ condition, /** @type {() => Promise<boolean>} */ isMet) {
  const deadline = performance.now() + CHECK_TIMEOUT_MS;
  while (!(await isMet())) {
    if (performance.now() > deadline) {
      throw new Error(`${condition} is still false after ${CHECK_TIMEOUT_MS} ms`);
    }
    await sleep(CHECK_INTERVAL_MS);
  }
}
