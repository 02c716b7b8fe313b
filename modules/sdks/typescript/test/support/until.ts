import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { inspect } from 'node:util';

const TIMEOUT_MS = 30_000;

/** Polls `probe` and returns its first accepted result. `description` completes the phrase "waiting until". */
export async function until<T>(
  description: string,
  probe: () => T | Promise<T>,
  isAccepted: (value: NonNullable<T>) => unknown,
): Promise<NonNullable<T>> {
  const deadline = Date.now() + TIMEOUT_MS;
  for (;;) {
    const value = await probe();
    if (value !== undefined && value !== null && isAccepted(value)) {
      return value;
    }
    if (Date.now() > deadline) {
      assert.fail(`timed out after ${TIMEOUT_MS} ms waiting until ${description}; last value: ${inspect(value)}`);
    }
    await sleep(10);
  }
}

/** Blocks the event loop, as a long computation does. */
export function block(ms: number): void {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms);
}
