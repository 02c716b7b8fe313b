import { performance } from 'node:perf_hooks';
import { clearTimeout, setTimeout } from 'node:timers';
import type { GrantedLease } from '../api/schemas.js';
import { MAX_HOLD_MS, StartForecast } from './start-forecast.js';

/**
 * How long after its poll was first sent a held lease may start. The server answers a pause or a cancellation at the
 * latest a second after it has granted such a lease, and none may start after that answer.
 */
const MAX_POLL_AGE_MS = 750;
/** How long an outcome waits for others. A crash repeats the jobs that have finished in this time. */
const MAX_OUTCOME_DELAY_MS = 10;

/**
 * Holds the leases that a poll has returned beyond the free slots.
 *
 * A round lasts from that response until the next poll, but at most `MAX_HOLD_MS`. Its outcomes wait briefly, so that
 * they share requests. Held leases get no heartbeats, which would show the server that they have started.
 */
export class Prefetcher {
  readonly #forecast = new StartForecast();
  readonly #release: (lease: GrantedLease) => void;
  #held: GrantedLease[] = [];
  #receivedAt = 0;
  #startBy = 0;
  /** Is set during a round. */
  #roundTimer: NodeJS.Timeout | undefined;
  #outcomeTimer: NodeJS.Timeout | undefined;
  #outcomeDelay: PromiseWithResolvers<void> | undefined;

  constructor(release: (lease: GrantedLease) => void) {
    this.#release = release;
  }

  /** Returns how many leases to ask for beyond `max`, up to `limit`. */
  wanted(max: number, limit: number): number {
    return Math.max(0, Math.min(limit, this.#forecast.jobs - max));
  }

  /** Begins a round for a poll that was first sent at `sentAt`. The previous round must have ended. */
  hold(leases: GrantedLease[], sentAt: number, receivedAt: number): void {
    [this.#held, this.#receivedAt] = [leases, receivedAt];
    this.#startBy = Math.min(receivedAt + MAX_HOLD_MS, sentAt + MAX_POLL_AGE_MS);
    this.#roundTimer = setTimeout(() => this.endRound(), Math.max(0, this.#startBy - receivedAt));
  }

  /** Returns the lease for a free slot, or else ends the round. Its handler must start synchronously. */
  next(): [lease: GrantedLease, receivedAt: number] | undefined {
    // A blocked event loop or a suspended process delays the timer.
    const lease = performance.now() <= this.#startBy ? this.#held.shift() : undefined;
    if (!lease) {
      this.endRound();
    }
    return lease && [lease, this.#receivedAt];
  }

  /** Records the end of any handler, and returns what its report should wait for. */
  onEnd(lease: GrantedLease, receivedAt: number, wasHeld: boolean): Promise<void> | undefined {
    this.#forecast.onEnd(receivedAt, performance.now());
    // A crash would fail an unreported last attempt, and a key may have a limit unless its job was leased ahead.
    const isUrgent = lease.last_attempt || (lease.concurrency_key !== undefined && !wasHeld);
    if (isUrgent || !this.#roundTimer) {
      return undefined;
    }
    if (!this.#outcomeDelay) {
      this.#outcomeDelay = Promise.withResolvers();
      this.#outcomeTimer = setTimeout(() => this.#sendOutcomes(), MAX_OUTCOME_DELAY_MS);
    }
    return this.#outcomeDelay.promise;
  }

  #sendOutcomes(): void {
    clearTimeout(this.#outcomeTimer);
    this.#outcomeDelay?.resolve();
    this.#outcomeDelay = undefined;
  }

  /** Releases the held leases, and lets the outcomes be sent. */
  endRound(): void {
    clearTimeout(this.#roundTimer);
    this.#roundTimer = undefined;
    this.#sendOutcomes();
    this.#forecast.onRelease(this.#held.length);
    this.#held.splice(0).forEach(this.#release);
  }
}
