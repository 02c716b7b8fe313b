import { GRACE_MS, PATIENCE_MS } from './idle-timer.js';
import type { Joins } from './joins.js';
import { idOf } from './marks.js';
import type { PassState } from './pass-state.js';
import { type Call, describe } from './pending-call.js';

/**
 * Decides when a blocked pass is suspended. The worker can't see work outside steps, so a branch can make a call after
 * that. The execution is then woken, and later passes wait for that call.
 *
 * A `finally` block or a limiter's next item can also call late, but only because of the unwinding, so waiting for it is
 * in vain. Outside `job.all`, a call therefore gets one short wait, and a stored call another after each new result.
 */
export class LateCalls {
  /** How long to wait for each call that was late in an earlier pass, and that this one hasn't made. */
  readonly #awaited = new Map<string, number>();
  /** How long the pass had been idle when it was suspended. */
  #waitedMs = 0;
  #hasLateCall = false;

  constructor(
    private readonly pass: PassState,
    private readonly joins: Joins,
  ) {
    for (const id of pass.marks.keys('slow')) {
      const { ms, count } = this.#markOf(id);
      if (count > (pass.marks.number('vain', id) ?? 0)) {
        this.#awaited.set(id, ms);
      }
    }
  }

  #markOf(id: string): { ms: number; order: number; count: number } {
    const [ms = 0, order = 0, count = 0] = this.pass.marks.get('slow', id)?.map(Number) ?? [];
    return { ms, order, count };
  }

  onCall(call: Call): void {
    if (this.#awaited.size > 0) {
      this.#awaited.delete(idOf(call));
    }
  }

  maySuspend(): boolean {
    const { history, marks, queue } = this.pass;
    const isBehind = marks.showConcurrency && history.unreached.some(({ role }) => role !== 'optional');
    const mayBeReading = isBehind || this.joins.hasBranchWithout(queue.pending);
    if (!this.#hasWaited(Math.max(mayBeReading ? GRACE_MS : 0, ...this.#awaited.values()))) {
      return false;
    }
    this.#waitedMs = this.pass.idle.elapsedMs;
    for (const id of this.pass.isWoken ? [] : this.#awaited.keys()) {
      marks.add('vain', id, this.#markOf(id).count);
    }
    return true;
  }

  /** Keeps the lease while a branch of `job.all` is working, because a crash would otherwise lose its next call. */
  mayReport(): boolean {
    const { marks } = this.pass;
    if (!this.joins.isRunning || this.pass.isWoken || marks.get('stuck')) {
      return true;
    }
    const hasWaited = this.#hasWaited(PATIENCE_MS);
    if (hasWaited && !this.pass.isWoken) {
      marks.add('stuck');
    }
    return hasWaited;
  }

  /** A worker that is stopping leaves the wait to another. */
  #hasWaited(ms: number): boolean {
    const { host, idle } = this.pass;
    this.pass.isWoken ||= ms > 0 && (host.stopping.aborted || host.job.signal.aborted);
    return this.pass.isWoken || idle.hasPassed(ms);
  }

  /** Handles a call after the suspension. */
  onLateCall(call: Call): void {
    const { host, idle, journal, listener, marks, queue } = this.pass;
    const id = idOf(call);
    const previous = this.#markOf(id);
    const isBranch = call.site.branch !== undefined && !call.site.branch.interruption;
    marks.add('joined');
    if (queue.isUnwinding || this.pass.isWoken) {
      return;
    }
    const isDue = previous.count === 0 || (previous.order < journal.cursor && journal.find(call.name, call.use));
    const mayWake = isBranch ? previous.ms < PATIENCE_MS : isDue && !this.#hasLateCall;
    const lateMs = isBranch ? Math.max(idle.elapsedMs, previous.ms) : idle.elapsedMs - this.#waitedMs;
    const ms = Math.min(PATIENCE_MS, Math.ceil(GRACE_MS + 2 * lateMs));
    this.#hasLateCall = true;
    if (mayWake && marks.add('slow', id, ms, journal.cursor, previous.count + 1)) {
      this.pass.isWoken = true;
      listener.onLate();
    } else if (isBranch) {
      host.handler.warnOnce(
        'branch',
        `reached ${describe(call)} after it was suspended, so that call is delayed until a pending wait ends; ` +
          'do slow work inside steps, and limit branches that wait with the concurrency of job.all',
      );
    }
  }
}
