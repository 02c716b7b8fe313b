import { idOf } from './marks.js';
import type { Call, Interval } from './pending-call.js';
import type { PassState, ResultOrder } from './result-order.js';

interface ReorderedPass extends PassState {
  order: ResultOrder;
  repeat(call: Call): void;
}

/**
 * Lets steps overtake missing calls if the handler makes them in another order than before. Behind a semaphore, they own the
 * permits that the missing calls need. That looks like a slow read, so the outcome is checked: if a race then ends with a
 * new winner, the pass is repeated, and those calls wait for their turn.
 */
export class Reordering {
  readonly #pass: ReorderedPass;
  readonly #overtaken = new Map<Call, Interval[]>();
  /** The missing calls that a step has overtaken. */
  readonly #late = new Set<Interval>();
  readonly #wins = new Map<Call, number>();

  constructor(pass: ReorderedPass) {
    this.#pass = pass;
  }

  /** Returns whether a finished step may get its result now, although calls are missing. */
  overtake(call: Call): boolean {
    const { marks, order, queue } = this.#pass;
    const rank = order.rankOf(call);
    const missing = [...new Set([...order.missingFor(call), ...order.unclaimedBefore(call)])];
    const pending = [...queue.pending].filter(({ outer, promise }) => outer === undefined && !promise.hasLost);
    const earlier = pending.flatMap(({ interval }) => (interval && interval.rank < rank ? interval : []));
    const overtaken = [...missing, ...earlier];
    const next = Math.min(rank, ...overtaken.map((each) => each.rank));
    // A step that another attempt has repeated seems to overlap every call in between.
    const isDisplaced = ({ id, entry }: Interval) =>
      (id && marks.get('unordered', id)) ||
      !entry ||
      (entry.kind === 'step' && entry.attempt !== call.interval?.entry?.attempt);
    const isOutOfTurn = ({ interval, isAdded }: Call) =>
      interval ? (interval.since >= next && interval.rank > next) || isDisplaced(interval) : !isAdded;
    const isReordered =
      missing.length > 0 &&
      (pending.some(isOutOfTurn) ||
        missing.some(isDisplaced) ||
        [...this.#late].some((each) => order.isUnclaimed(each)));
    if (!isReordered || !marks.isSupported || marks.get('ordered', idOf(call))) {
      return false;
    }
    call.hasOvertaken = true;
    missing.forEach((each) => this.#late.add(each));
    this.#overtaken.set(call, overtaken);
    return true;
  }

  /** Is called when a result has ended a combinator before its other branches. */
  onWin(winner: Call): void {
    const { marks, order, queue } = this.#pass;
    if (winner.failure && !winner.failure.stored) {
      return;
    }
    const wins = (this.#wins.get(winner) ?? 0) + 1;
    const id = `${idOf(winner)}/${wins}`;
    this.#wins.set(winner, wins);
    const pending = new Set([...queue.pending].map(({ interval }) => interval));
    // A call that is itself in a race, as with a deadline, is marked if the handler has acted on its loss.
    const isUndecided =
      wins === 1 &&
      winner.promise.isCombined &&
      order.rankOf(winner) > order.receivedBefore &&
      !marks.get('free', idOf(winner));
    const early = [...(isUndecided || marks.get('won', id) ? [] : this.#overtaken)].filter(([call, overtaken]) =>
      overtaken.some((each) => order.isUnclaimed(each) || (pending.has(each) && each.rank < order.rankOf(call))),
    );
    if (early.filter(([call]) => marks.add('ordered', idOf(call))).length > 0) {
      this.#pass.repeat(winner);
    } else {
      marks.add('won', id);
    }
  }
}
