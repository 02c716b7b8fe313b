const MAX_MS = 30_000;
const DECAY = 4;

/**
 * How long a handler must be idle before it is suspended. It may be busy outside any step, which is invisible until it
 * makes its next call. The period shrinks to nothing for a handler that has never needed it.
 */
export class GracePeriod {
  readonly #initialMs: number;
  #ms: number;
  #isNeeded = false;

  constructor(initialMs: number) {
    this.#ms = this.#initialMs = initialMs;
  }

  get ms(): number {
    return this.#ms;
  }

  /** Whether the handler has ever continued after seeming idle. */
  get isNeeded(): boolean {
    return this.#isNeeded;
  }

  expire(): void {
    this.#ms = this.#isNeeded ? this.#ms : Math.floor(this.#ms / DECAY);
  }

  /** Records that the handler has continued after seeming idle for this long. */
  extend(idleMs: number): void {
    this.#isNeeded = true;
    this.#ms = Math.min(MAX_MS, Math.max(this.#ms, this.#initialMs, 2 * idleMs));
  }
}

/** The grace periods of one handler in one worker. */
export class GracePeriods {
  /** Applies if another branch may be about to make a call. */
  readonly branch = new GracePeriod(1000);
  /** Applies if all waits may have lost a race, so that the handler isn't blocked at all. */
  readonly race = new GracePeriod(5000);
}
