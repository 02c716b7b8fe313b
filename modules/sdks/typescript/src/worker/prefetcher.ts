import { performance } from 'node:perf_hooks';
import { clearTimeout, setTimeout } from 'node:timers';
import type { GrantedLease } from '../api/schemas.js';
import { MAX_HOLD_MS, StartForecast } from './start-forecast.js';

/**
 * Holds the leases that a poll has returned beyond the free slots.
 *
 * A round lasts from that response until the next poll, but at most `MAX_HOLD_MS`. Its outcomes wait for its end, so
 * that they share a request. Held leases need no heartbeats, because the round is far shorter than any timeout.
 */
export class Prefetcher {
  readonly #forecast = new StartForecast();
  readonly #release: (lease: GrantedLease) => void;
  #ofRound: readonly GrantedLease[] = [];
  #held: GrantedLease[] = [];
  #receivedAt = 0;
  #timer: NodeJS.Timeout | undefined;
  #roundEnd: PromiseWithResolvers<void> | undefined;

  constructor(release: (lease: GrantedLease) => void) {
    this.#release = release;
  }

  /** Returns how many leases to ask for beyond `max`, up to `limit`. */
  wanted(max: number, limit: number): number {
    return Math.max(0, Math.min(limit, this.#forecast.jobs - max));
  }

  /** Begins a round. The previous one must have ended. */
  hold(leases: GrantedLease[], receivedAt: number): void {
    [this.#ofRound, this.#held, this.#receivedAt] = [leases, [...leases], receivedAt];
    this.#timer = setTimeout(() => this.endRound(), MAX_HOLD_MS);
    this.#roundEnd = Promise.withResolvers();
  }

  /** Returns the lease for a free slot, or else ends the round. */
  next(): [lease: GrantedLease, receivedAt: number] | undefined {
    // A blocked event loop or a suspended process delays the timer.
    const lease = performance.now() - this.#receivedAt <= MAX_HOLD_MS ? this.#held.shift() : undefined;
    if (!lease) {
      this.endRound();
    }
    return lease && [lease, this.#receivedAt];
  }

  /** Records the end of any handler, and returns what its report should wait for. */
  onEnd(lease: GrantedLease, receivedAt: number): Promise<void> | undefined {
    this.#forecast.onEnd(receivedAt, performance.now());
    // A crash would fail an unreported last attempt, and a key may have a limit unless its job was leased ahead.
    const isUrgent = lease.last_attempt || (lease.concurrency_key !== undefined && !this.#ofRound.includes(lease));
    return isUrgent ? undefined : this.#roundEnd?.promise;
  }

  /** Releases the held leases, and lets the outcomes be sent. */
  endRound(): void {
    clearTimeout(this.#timer);
    this.#roundEnd?.resolve();
    [this.#ofRound, this.#roundEnd] = [[], undefined];
    this.#forecast.onRelease(this.#held.length);
    this.#held.splice(0).forEach(this.#release);
  }
}
