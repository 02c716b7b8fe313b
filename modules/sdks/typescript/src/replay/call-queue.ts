import { setImmediate } from 'node:timers';
import { types } from 'node:util';
import { type Call, isBlocked, type Settlement } from './pending-call.js';
import { endTurn, guardTurn } from './rejection-guard.js';
import type { StepJournal } from './step-journal.js';
import { advance } from './step-names.js';

/**
 * The pending calls of one pass. They are settled one at a time, in the order in which they first finished, and each in
 * its own turn of the event loop, so that the handler has reacted to one before it gets the next. Stored and fresh results
 * follow the same rule, which makes every pass take the same path.
 */
export class CallQueue {
  readonly pending = new Set<Call>();
  readonly rejected: Call[] = [];
  /** The number of calls that have been settled. */
  settled = 0;
  /** Whether the handler has ended, and is only waiting for its running steps. */
  isEnding = false;
  /** Set if the handler has returned right after starting branches. The calls made from then on are still served. */
  detachedAt: number | undefined;
  turns = 0;
  /** A result that `read` has fetched, which is settled next. */
  #fetched: [Call, Settlement] | undefined;
  #running = 0;
  #reading = 0;
  #failures = 0;
  #isScheduled = false;

  constructor(
    private readonly journal: StepJournal,
    private readonly onTurn: () => void,
  ) {}

  /** Whether a step or a request is running. */
  get isBusy(): boolean {
    return this.#running > 0;
  }

  get blocked(): Call[] {
    return [...this.pending].filter(isBlocked);
  }

  schedule(): void {
    if (!this.#isScheduled) {
      this.#isScheduled = true;
      setImmediate(() => this.#turn());
      setImmediate(endTurn);
    }
  }

  #turn(): void {
    const fetched = this.#fetched;
    this.turns++;
    this.#isScheduled = false;
    this.#fetched = undefined;
    if (fetched) {
      this.#settle(...fetched);
    } else if (this.#reading === 0) {
      this.onTurn();
    }
  }

  /** Keeps the pass open until `work`, which must not reject, has ended. */
  track(work: Promise<unknown>): void {
    this.#running++;
    void work.then(() => {
      this.#running--;
      this.schedule();
    });
  }

  /** Settles no call while the handler reads stored data, so that the speed of the request can't change its path. */
  reading<T>(request: Promise<T>): Promise<T> {
    this.#reading++;
    return request.finally(() => {
      this.#reading--;
      this.schedule();
    });
  }

  /** Records that a call has thrown. It ranks after all known results and earlier failures, and before the next order. */
  fail(call: Call, error: unknown): void {
    this.#failures++;
    call.failure = { rank: this.journal.cursor + this.#failures / (this.#failures + 1), error };
  }

  /** Settles a finished call. */
  deliver(call: Call): void {
    const { state, failure } = call;
    const entry = this.journal.find(call.name, call.use);
    if (state.pending === call) {
      if (!failure) {
        state.successes++;
        Object.assign(state, { outer: call.outer });
        advance(state);
      } else if (!failure.stored && call.kind === 'step') {
        state.failed.push(call);
      }
    }
    const value = !failure && entry && call.read(entry);
    if (types.isPromise(value)) {
      const fetch = (settlement: Settlement) => {
        this.#fetched = [call, settlement];
      };
      void this.reading(value.then((value) => fetch({ value })).catch((error: unknown) => fetch({ error })));
    } else {
      this.#settle(call, failure ? { error: failure.error } : { value });
    }
  }

  /** Rejects these calls, so that the handler's `finally` blocks run. */
  unwind(calls: Call[], error: unknown): void {
    guardTurn(error);
    for (const call of calls) {
      this.#remove(call);
      call.promise.ignoreRejection();
      call.settle({ error });
    }
    this.schedule();
  }

  #settle(call: Call, settlement: Settlement): void {
    this.#remove(call);
    call.settledAt = ++this.settled;
    if ('error' in settlement) {
      const { error } = settlement;
      const isLate = this.isEnding || this.detachedAt !== undefined || this.blocked.length > 0;
      call.rejection = { error, at: this.settled, unhandled: guardTurn(error), isLate };
      call.promise.ignoreRejection();
      this.rejected.push(call);
    }
    call.settle(settlement);
    this.schedule();
  }

  #remove(call: Call): void {
    this.pending.delete(call);
    if (call.state.pending === call) {
      call.state.pending = undefined;
    }
  }
}
