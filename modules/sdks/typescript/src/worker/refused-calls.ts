const MAX_PER_NAME = 50;
/** Leaves room for a call in the `finally` block of every branch. */
const MAX_TOTAL = 5000;

/**
 * Counts the calls that are refused because a pass has ended. A loop that catches every error would repeat them forever,
 * and since they reject at once, it would block the event loop.
 */
export class RefusedCalls {
  readonly #byName = new Map<unknown, number>();
  #total = 0;

  /** Counts a call, and returns whether the handler seems to be in such a loop. */
  add(name: unknown): boolean {
    if (++this.#total > MAX_TOTAL) {
      return true;
    }
    const count = (this.#byName.get(name) ?? 0) + 1;
    this.#byName.set(name, count);
    return count > MAX_PER_NAME;
  }
}
